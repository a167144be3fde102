import { Fragment, type JSX } from 'preact';
import { partsOf } from '../model/code.ts';

/** A text in a picture. What is between backticks is a name, which users may have chosen. */
export const Label = ({ text }: { text: string }): JSX.Element => (
  <span>
    {partsOf(text).map((part, i) =>
      i % 2 === 1 ? (
        <b key={i} class="mono">
          {part.split(/(?<=[-_./])(?=\D)/).map((piece, n) => (
            <Fragment key={n}>
              {n > 0 && <wbr />}
              {piece}
            </Fragment>
          ))}
        </b>
      ) : (
        part
      ),
    )}
  </span>
);
