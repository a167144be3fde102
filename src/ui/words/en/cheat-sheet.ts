/** The cheat sheet, and the cards below the lessons. */
export const cheatSheet = { learnt: 'Commands in this lesson', all: 'Cheat sheet', print: 'Print' };
