import type { JSX } from 'preact';
import { Icon } from '../../../controls/icons.tsx';
import { Hex } from '../../../controls/status.tsx';
import { useStage } from '../../context.tsx';
import { partsOf } from '../model/code.ts';
import type { Cell, Shape } from '../model/picture.ts';
import { ServicePorts } from '../ServicePorts.tsx';
import type { Drawing } from './drawing.ts';
import { Label } from './Label.tsx';
import { paintOf } from './paint.ts';
import { ThingButton } from './ThingButton.tsx';
import { WorkloadList } from './WorkloadList.tsx';

export function Shapes({ shapes, drawing }: { shapes: readonly Shape[]; drawing: Drawing }): JSX.Element {
  // A list of workloads keeps its focus and its seats when other kinds of shape come and go.
  const keys = shapes.map(
    ({ id, is }, i) => id ?? `${is} ${shapes.slice(0, i).filter((other) => other.is === is).length}`,
  );
  return (
    <>
      {shapes.map((shape, i) => (
        <OneShape key={keys[i]} {...{ shape, drawing }} />
      ))}
    </>
  );
}

function OneShape({ shape, drawing }: { shape: Shape; drawing: Drawing }): JSX.Element | null {
  const { subject } = useStage();
  const anchor = {
    'data-anchor': shape.id,
    'data-dimmed': shape.isDimmed || undefined,
    'data-optional': shape.isOptional || undefined,
    'data-spare': shape.isSpare || undefined,
    'data-counts': shape.counts,
  };
  switch (shape.is) {
    case 'text':
      return (
        <p
          class={shape.isBold ? 'shape-text bold' : 'shape-text'}
          title={shape.isLong ? partsOf(shape.text).join('') : undefined}
          {...anchor}
          {...paintOf(shape)}
        >
          {shape.icon && <Icon name={shape.icon} size={13} />}
          {shape.thing ? (
            <ThingButton thing={shape.thing}>
              <Label text={shape.text} />
            </ThingButton>
          ) : (
            <Label text={shape.text} />
          )}
        </p>
      );
    case 'workloads':
      return <WorkloadList {...{ shape, drawing }} draw={(shapes) => <Shapes {...{ shapes, drawing }} />} />;
    case 'hex':
      return (
        <span class="shape-hex" title={shape.name} {...anchor}>
          <Hex {...shape} />
          {shape.name && <span class="vh">{shape.name}</span>}
        </span>
      );
    case 'tag':
      return (
        <p class={shape.isDashed ? 'shape-tag dashed' : 'shape-tag'} {...anchor} {...paintOf(shape)}>
          {shape.icon && <Icon name={shape.icon} size={14} />}
          <span>
            <Label text={shape.text} />
            {shape.note?.split('\n').map((line) => (
              <small key={line}>
                <Label text={line} />
              </small>
            ))}
          </span>
        </p>
      );
    case 'meter':
      return (
        <p class="shape-meter" {...anchor} {...paintOf(shape)}>
          <Label text={shape.text} />
          {shape.end && <small>{shape.end}</small>}
          <i style={{ '--share': Math.min(1, Math.max(0, shape.share)).toFixed(2) }} />
        </p>
      );
    case 'cells':
      return (
        <p class="shape-cells" role="img" aria-label={shape.label} title={shape.label} {...anchor}>
          {shape.cells.map((cell, i) => (
            <OneCell key={i} cell={cell} isBeforeLine={i + 1 === shape.line} />
          ))}
        </p>
      );
    case 'ports':
      return <ServicePorts ports={shape.ports} view={drawing.view} t={drawing.t} />;
    case 'choice':
      return (
        <button
          type="button"
          class="shape-choice"
          aria-pressed={shape.isChosen}
          data-tone={shape.tone}
          onClick={() => (subject.value = shape.subject)}
          {...anchor}
        >
          {shape.colour !== undefined && <Hex colour={shape.colour} />}
          <Label text={shape.text} />
        </button>
      );
    default: {
      const isFramed = shape.tone !== undefined || shape.colour !== undefined || shape.isDashed;
      const classes = [
        `shape-${shape.is}`,
        isFramed && 'framed',
        shape.isDashed && 'dashed',
        shape.spread && 'spread',
        shape.isSequence && 'sequence',
        shape.isStack && 'stack',
      ];
      return (
        <div class={classes.filter(Boolean).join(' ')} {...anchor} {...paintOf(shape)}>
          <Shapes shapes={shape.shapes} drawing={drawing} />
        </div>
      );
    }
  }
}

function OneCell({ cell, isBeforeLine }: { cell: Cell; isBeforeLine: boolean }): JSX.Element {
  const { look, text, weight } = cell;
  const { style, ...paint } = { style: {}, ...paintOf(cell) };
  return (
    <i
      class={isBeforeLine ? `${look} before-line` : look}
      style={weight === undefined ? style : { ...style, flex: `${weight} 1 0`, minWidth: 0 }}
      {...paint}
    >
      {look === 'pass' || look === 'fail' ? (
        <Icon name={look === 'pass' ? 'check' : 'cross'} size={11} />
      ) : (
        text && <span>{text}</span>
      )}
    </i>
  );
}
