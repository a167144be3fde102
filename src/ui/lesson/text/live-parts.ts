import { h, type ComponentChild, type ComponentType } from 'preact';
import { DrillBox } from '../../project/DrillBox.tsx';
import { FinishedFiles } from '../../project/FinishedFiles.tsx';
import { StartingFiles } from '../../project/StartingFiles.tsx';
import { GoalBox } from '../goal/GoalBox.tsx';
import { PredictBox } from '../goal/PredictBox.tsx';
import { OutputPointer } from '../output/OutputPointer.tsx';
import type { LivePart, LiveProps } from './scope.ts';

const liveParts: { [Name in keyof LiveProps]: ComponentType<LiveProps[Name]> } = {
  DrillBox,
  FinishedFiles,
  GoalBox,
  OutputPointer,
  PredictBox,
  StartingFiles,
};

/** Draws a part in place. On the site, StaticText.astro makes an island of it instead. */
export const drawLivePart = ({ name, props }: LivePart): ComponentChild =>
  h(liveParts[name] as ComponentType<object>, props);
