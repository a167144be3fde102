import CheatSheet from '../commands/CheatSheet.astro';
import CheckedSteps from '../emulated/CheckedSteps.astro';
import Emulated from '../emulated/Emulated.astro';
import Glossary from '../glossary/Glossary.astro';
import Home from '../home/Home.astro';
import Code from './Code.astro';
import Hint from './Hint.astro';
import Note from './Note.astro';
import Output from './Output.astro';
import Predict from './Predict.astro';
import Run from './Run.astro';
import Solution from './Solution.astro';
import Step from './Step.astro';
import Term from './Term.astro';

/** The components that the texts in content/ use. */
export const components = {
  CheatSheet,
  CheckedSteps,
  code: Code,
  Emulated,
  Glossary,
  Hint,
  Home,
  Note,
  Output,
  Predict,
  Run,
  Solution,
  Step,
  Term,
};
