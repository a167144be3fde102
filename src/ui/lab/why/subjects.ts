import type { WhyQuestion } from '../../../lab/why/types.ts';
import { kindOf } from '../../../shell/command-kind.ts';
import type { HostRow } from '../map/model/hosts.ts';
import type { TaskRow } from '../map/model/tasks.ts';
import type { LastCommand } from './last-commands.ts';

export interface Subject {
  question: WhyQuestion;
  /** What is asked about, for screen readers. */
  name?: string;
}

/** A slot that has no task is its service's matter. */
export const aboutTask = ({ task, serviceId, name }: TaskRow): Subject => ({
  question: task ? { about: 'task', id: task.id } : { about: 'service', id: serviceId },
  name: task ? name : name.replace(/\..*/, ''),
});

export const aboutHost = ({ node, name }: HostRow): Subject => ({
  question: node ? { about: 'node', id: node.id } : { about: 'name', name },
  name,
});

export const aboutCommand = ({ id, text }: LastCommand): Subject => ({
  question: { about: 'command', id },
  name: kindOf(text),
});
