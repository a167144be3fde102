# Anchors that the site's manual used to have, by page, and where a link to each of them leads now.

courses:
  your-first-course-in-ten-minutes: courses#1-create-it
  your-own-hosts-and-images: lessons#one-cluster-for-the-whole-course
  your-title-and-logo: lessons#courseyaml
  features: lessons#features
  languages: translating
  translate-the-interface: translating#translate-the-interface
  progress: lessons#changing-a-published-lesson
  limits: lessons

markdown-lessons:
  steps: markdown-format#steps
  commands-and-hosts: markdown-format#commands-and-hosts
  what-changes-on-the-page: markdown-format#what-changes-on-the-page
  limits: markdown-format

embedding:
  tutorial: embedding#1-embed-a-step-of-a-lesson
  4-give-readers-a-task: embedding#4-write-your-own-lab
  5-test-the-exercise: embedding#5-prove-it
  challenges: embedding-api#what-to-expect
  attributes: embedding-api#attributes
  using-an-iframe: embedding-api#using-an-iframe
  scorm-packages: scorm
  scores: scorm#scores
  grades-in-moodle: scorm#grades-in-moodle
  what-to-expect: embedding-api#what-to-expect

runnable-docs:
  attributes: code-blocks#attributes
  what-gets-a-button: code-blocks#what-gets-a-button
  where-a-command-runs: code-blocks#where-a-command-runs
  tokens-addresses-and-placeholders: code-blocks#tokens-addresses-and-placeholders
  options-for-a-block: code-blocks#options-for-a-block
  limits: code-blocks#limits

testing-docs:
  results: test-results#results
  mistakes-in-files: test-results#results
  hidden-failures: test-results#hidden-failures
  ignored-blocks: test-results#ignored-blocks
  sample-output: test-results#sample-output
  options: cli

classroom:
  choose-a-plan: classroom#prepare
  print-handouts: classroom#prepare
  present-with-slides: classroom#prepare
  teach-a-live-class: classroom#start-the-server
  remove-a-learner: classes#remove-a-learner
  follow-the-plan: classroom#move-to-the-next-lesson
  set-a-shift-as-an-exam: class-term#hold-an-exam
  if-something-goes-wrong: classes#limits
  teach-without-a-server: class-link
  share-computers: classes#share-computers
  running-the-server: class-server

class-term:
  share-the-board: classes#share-the-board
  change-a-mark-or-extend-a-deadline: class-term#read-the-gradebook
  add-hand-in-files: classes#marks

class-server:
  options: class-server-reference
  restrict-who-can-create-classes: class-server-reference#restrict-who-can-create-classes
  run-it-on-a-swarm: class-server#deploy
  health-upgrades-and-outages: class-server-reference#health-deletion-and-grading
  deletion-and-grading: class-server-reference#health-deletion-and-grading
  postgresql: class-server-reference#postgresql
  privacy-and-accessibility: class-server-reference#privacy-and-accessibility
  the-protocol: class-server-reference#the-protocol
  data-and-security: class-server-reference#privacy-and-accessibility

hosting:
  github-pages-and-object-storage: hosting#github-pages
  offline-use: offline
  what-browsers-store: offline#what-browsers-store

on-call:
  when-its-resolved: incidents#when-its-resolved
  your-result: incidents#when-its-resolved
  links-and-saved-work: incidents#ids-and-versions
  how-incidents-are-made: incidents#how-incidents-are-made
  side-effects: incidents#side-effects
  saving-and-sharing: on-call#the-review
  incident-of-the-day: incidents#incident-of-the-day
  grading: incidents#grading
  what-a-result-proves: incidents#what-a-result-proves
  embedding-an-incident: embedding-api#incidents

playground:
  add-a-host: playground#starting-points
  import-your-swarm: twin
  rehearse-a-file: rehearsal#rehearse-a-file

library:
  installing-it: install
  from-a-git-address: install#install-from-git
  try-it-from-the-command-line: install#try-it
  a-test-in-ten-lines: library#write-a-test
  api: library-api
  faults: library-api#faults

rehearsal:
  the-verdict: rehearsal-report#the-verdict
  exit-status: rehearsal-report#exit-status
  the-report: rehearsal#rehearse-a-file
  findings: rehearsal-report#findings
  in-the-browser: rehearsal#rehearse-a-file
  variables: rehearsal-report#variables
  a--in-a-password: rehearsal-report#a--in-a-password
  options: cli
  hidden-values: rehearsal-report#hidden-values
  how-it-measures: rehearsal-report#how-it-measures
  limits: rehearsal-report#limits
  the-report-as-json: rehearsal-report#the-report-as-json

twin:
  what-is-imported: imported-swarms#what-is-imported
  how-services-behave: imported-swarms#how-services-behave
  hidden-values: imported-swarms#hidden-values
  how-accurate-the-predictions-are: imported-swarms#how-accurate-the-predictions-are
  limits: imported-swarms#limits

faults:
  see-the-current-faults: faults
  go-back-or-skip-ahead: playground#go-back-or-skip-ahead

registries:
  public-registries: registries
  repositories-and-sites-outside-the-lab: networks#outside-the-lab
  layers: registries#how-much-of-an-image-is-emulated

explanations:
  experiments: explanations#counterfactuals
