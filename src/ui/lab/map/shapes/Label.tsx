import { Fragment, type JSX } from 'preact';
import { partsOf } from '../model/code.ts';
import * as diagramCss from '../../diagrams/diagram.module.css';

/** Lets a path or a name wrap after its punctuation, rather than in the middle of a word. */
export const Breakable = ({ text }: { text: string }): JSX.Element => (
  <>
    {text.split(/(?<=\S[-_./])(?=[^\d\s])/).map((piece, n) => (
      <Fragment key={n}>
        {n > 0 && <wbr />}
        {piece}
      </Fragment>
    ))}
  </>
);

/** A sentence has room to keep a name of this length on one line. */
const longestWhole = 22;

/** A text in a picture. What is between backticks is a name, which users may have chosen. */
export const Label = ({ text }: { text: string }): JSX.Element => (
  <span>
    {partsOf(text).map((part, i) =>
      i % 2 === 1 ? (
        <b key={i} class={part.length <= longestWhole ? `mono ${diagramCss.whole}` : 'mono'}>
          <Breakable text={part} />
        </b>
      ) : (
        <Breakable key={i} text={part} />
      ),
    )}
  </span>
);
