/** An embedded incident before it starts. The section is separate because posters have a tight size budget. */
export const incidentPoster = {
  titles: { easy: 'Incident {n} · Easy', medium: 'Incident {n} · Medium', hard: 'Incident {n} · Hard' },
  malformed: 'There is no incident “{id}”. An ID looks like 1-medium-4127.',
  newer: 'Incident “{id}” needs a newer version of Swarmbox than this site has.',
};
