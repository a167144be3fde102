import type { JSX } from 'preact';
import type { RequestView } from '../../../lab/index.ts';
import type { PathStop } from './request-path.ts';
import type { Messages } from '../../words/index.ts';
import { WhyButton } from '../why/WhyButton.tsx';

/** The stops of a request, as a numbered list. */
export default function PathList(props: { request: RequestView; path: readonly PathStop[]; t: Messages }): JSX.Element {
  const { request, path, t } = props;
  return (
    <div class="path-list">
      <ol class="trace" aria-label={t.requestPath}>
        {path.map((stop, n) => (
          <li key={n}>
            <i class="pin" aria-hidden="true">
              {n + 1}
            </i>
            <span>
              <b class="mono">{stop.kind === 'client' ? t.client : stop.name}</b>
              {n > 0 && stop.kind === 'host' && path[n - 1]?.kind === 'client' && (
                <span class="mono">:{request.port}</span>
              )}{' '}
              <span class="faint">{noteOf(stop, path[n - 1], t)}</span>
            </span>
          </li>
        ))}
        {request.outcome !== 'answered' && (
          <li>
            <b class="bad">{t.outcomes[request.outcome]}</b>
          </li>
        )}
      </ol>
      <WhyButton question={{ about: 'request', id: request.id }} />
    </div>
  );
}

function noteOf(stop: PathStop, before: PathStop | undefined, t: Messages): string {
  if (stop.kind === 'balancer') return t.balanced;
  if (stop.kind === 'container' && stop.host !== undefined) return `@ ${stop.host}`;
  if (stop.kind !== 'host') return '';
  return !before ? t.sent : before.kind === 'client' ? t.entered : '';
}
