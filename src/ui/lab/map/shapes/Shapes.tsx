import type { JSX } from 'preact';
import { Icon } from '../../../controls/icons.tsx';
import { Hex } from '../../../controls/status.tsx';
import { useStage } from '../../context.tsx';
import { partsOf } from '../model/code.ts';
import type { Shape } from '../model/picture.ts';
import { ServicePorts } from '../ServicePorts.tsx';
import { usePointer } from '../use-pointer.ts';
import { Cells, Gauge, Meter, Vessel } from './Amounts.tsx';
import type { Drawing } from './drawing.ts';
import { Label } from './Label.tsx';
import { paintOf } from './paint.ts';
import { ThingButton } from './ThingButton.tsx';
import { WorkloadList } from './WorkloadList.tsx';
import * as amountsCss from './amounts.module.css';
import * as mapLayoutCss from '../map-layout.module.css';
import * as css from './shapes.module.css';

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

const plain = (text: string): string => partsOf(text).join('');

function OneShape({ shape, drawing }: { shape: Shape; drawing: Drawing }): JSX.Element | null {
  const { subject } = useStage();
  const { thing, label } = shape;
  const common = {
    'data-anchor': shape.id,
    'data-dimmed': shape.isDimmed || undefined,
    'data-optional': shape.isOptional || undefined,
    'data-spare': shape.isSpare || undefined,
    'data-counts': shape.counts,
    title: label && plain(label),
  };
  const pointer = usePointer(shape.is === 'hex' || shape.is === 'choice' ? thing : undefined);
  if (shape.is === 'workloads')
    return <WorkloadList {...{ shape, drawing }} draw={(shapes) => <Shapes {...{ shapes, drawing }} />} />;
  if (shape.is === 'ports') return <ServicePorts ports={shape.ports} view={drawing.view} t={drawing.t} />;
  if (shape.is === 'choice')
    return (
      <button
        type="button"
        class={css.shapeChoice}
        aria-pressed={shape.isChosen}
        data-tone={shape.tone}
        onClick={() => (subject.value = shape.subject)}
        {...common}
        {...pointer}
      >
        {shape.colour !== undefined && <Hex colour={shape.colour} />}
        <Label text={shape.text} />
      </button>
    );
  return (
    <div class={classesOf(shape)} {...common} {...paintOf(shape)} {...pointer}>
      <Inside {...{ shape, drawing }} />
      {label && <span class="vh">{plain(label)}</span>}
    </div>
  );
}

type Drawn = Exclude<Shape, { is: 'workloads' | 'ports' | 'choice' }>;

const kinds: Readonly<Record<Drawn['is'], string>> = {
  text: css.shapeText,
  hex: css.shapeHex,
  emblem: css.shapeEmblem,
  tag: css.shapeTag,
  store: amountsCss.shapeStore,
  meter: amountsCss.shapeMeter,
  gauge: amountsCss.shapeGauge,
  cells: amountsCss.shapeCells,
  row: css.shapeRow,
  column: css.shapeColumn,
  spec: css.shapeSpec,
};

function classesOf(shape: Drawn): string {
  const isGroup = shape.is === 'row' || shape.is === 'column';
  const classes = [
    kinds[shape.is],
    shape.is === 'text' && shape.isBold && css.bold,
    shape.is === 'text' && shape.isLong && css.long,
    'isDashed' in shape && shape.isDashed && css.dashed,
    isGroup && (shape.tone ?? shape.colour ?? shape.isDashed) && css.framed,
    isGroup && shape.spread && mapLayoutCss.spread,
    isGroup && shape.isSequence && css.sequence,
    isGroup && shape.isStack && css.stack,
  ];
  return classes.filter(Boolean).join(' ');
}

function Inside({ shape, drawing }: { shape: Drawn; drawing: Drawing }): JSX.Element {
  switch (shape.is) {
    case 'hex':
      return <Hex {...shape.symbol} />;
    case 'meter':
      return <Meter shape={shape} />;
    case 'gauge':
      return <Gauge shape={shape} />;
    case 'cells':
      return <Cells shape={shape} />;
    case 'row':
    case 'column':
    case 'spec':
      return <Shapes shapes={shape.shapes} drawing={drawing} />;
    default:
      return <Named {...{ shape, drawing }} />;
  }
}

/** An icon with a name, and perhaps a note. */
function Named({ shape, drawing }: { shape: Extract<Drawn, { text: string }>; drawing: Drawing }): JSX.Element {
  const { text, icon, thing } = shape;
  const name = <Label text={text} />;
  return (
    <>
      {shape.is === 'store' ? <Vessel shape={shape} /> : icon && <Icon name={icon} size={14} />}
      {text && (
        <span class={css.words} title={shape.is === 'text' && shape.isLong ? plain(text) : undefined}>
          {thing ? <ThingButton {...{ thing, drawing }}>{name}</ThingButton> : name}
          {'note' in shape && shape.note && (
            <small>
              <Label text={shape.note} />
            </small>
          )}
        </span>
      )}
    </>
  );
}
