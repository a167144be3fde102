/* The types that the package exports. The type checker fails if one is gone. */

export type {
  Fault,
  Lab,
  LabOptions as LibraryLabOptionsType,
  Lenient,
  OwnImage as LibraryOwnImageType,
  RunOptions,
  RunResult,
  Script as LibraryScriptType,
  ServeOptions,
  Served,
  SwarmLabView,
  View as LibraryViewType,
} from '../../src/library/index.ts';
export type {
  CommandResult,
  OnHost,
  SolvedStep,
  SwarmLabAttributes,
  SwarmLabElement,
  SwarmLabEvents,
  SwarmLabProps,
  loadElement,
  readFile,
  runCommand,
  waitForGoal,
  writeFile,
} from '../../src/embed/page/index.ts';
