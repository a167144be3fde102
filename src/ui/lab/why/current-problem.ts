import { useRef } from 'preact/hooks';
import type { View } from '../../../lab/index.ts';
import { useLab } from '../context.tsx';
import type { HostRow } from '../map/model/hosts.ts';
import { commandSubject } from './command-trouble.ts';
import { clusterProblem, hasFailed, ownAbandonedRequest, ownRequest } from './problems.ts';
import { aboutCommand, type Subject } from './subjects.ts';

/** What the learner most likely wants explained. It stays until their next command, even if it mends itself. */
export function useCurrentProblem(view: View, hosts: readonly HostRow[], isPast: boolean): Subject | undefined {
  const { lastCommands, lab } = useLab();
  const kept = useRef<{ after: unknown; run: unknown; problem: Subject | undefined }>();
  if (isPast || lab.requests.isVisiting) return kept.current?.problem;
  const command = lastCommands.latest;
  const request = ownRequest(view, command);
  const problem: Subject | undefined =
    request && hasFailed(request)
      ? { question: { about: 'request', id: request.id } }
      : !request && ownAbandonedRequest(view, command)
        ? aboutCommand(command!)
        : ((command && commandSubject(command, view)) ?? clusterProblem(view, hosts, command?.at ?? 0));
  const isCurrent = kept.current?.after === command?.id && kept.current?.run === lab.run;
  // A command that was only slow is no problem once it has succeeded.
  const earlier = isCurrent && kept.current?.problem?.question.about !== 'command' ? kept.current?.problem : undefined;
  kept.current = { after: command?.id, run: lab.run, problem: problem ?? earlier };
  return kept.current.problem;
}
