import type { Action } from '../../lessons/model/schema.ts';
import { skillsInFile, skillsInLine, type Skill } from './skills.ts';
import type { Vocabulary } from './vocabulary.ts';

const filesIn = (actions: readonly Action[]) =>
  actions.flatMap((action) => (typeof action === 'object' && 'content' in action ? action : []));

/**
 * What it takes to perform some actions, each skill once.
 * @param before the actions that led there. What a file already had isn't needed to save it again
 */
export function neededBy(actions: readonly Action[], before: readonly Action[], vocabulary: Vocabulary): Skill[] {
  const skills = actions.flatMap((action) => {
    if (typeof action === 'string') return skillsInLine(action, vocabulary);
    if ('line' in action) return skillsInLine(action.line, vocabulary);
    return filesIn([action]).flatMap(({ host, path, content }) => {
      const old = filesIn(before).findLast((each) => each.host === host && each.path === path);
      const had = new Set(skillsInFile(old?.content ?? '', vocabulary, path).map(({ id }) => id));
      return skillsInFile(content, vocabulary, path).filter(({ id }) => !had.has(id));
    });
  });
  return skills.filter((skill, i) => skills.findIndex(({ id }) => id === skill.id) === i);
}
