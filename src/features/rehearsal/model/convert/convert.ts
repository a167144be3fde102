import { say, type Text, type Values } from '../../../../i18n/text.ts';
import { withoutUnused } from '../../../../lab/rules/compose-project.ts';
import { messageWithoutValues } from '../../../../sharing/private/masks.ts';
import { largestSource } from '../file-sizes.ts';
import { limits } from '../limits.ts';
import { isTooLarge, projectIn, relative } from './folder.ts';
import { guideText } from './output/advice.ts';
import { labelCommands, networkCommands } from './output/commands.ts';
import { freeTextIn, linesOf } from './output/free-text.ts';
import { guide } from './output/guide.ts';
import { keptFile, outsideFile } from './output/overrides.ts';
import { stackFile } from './output/stack-file.ts';
import { stepsFile } from './output/steps/index.ts';
import { variablesFile } from './output/variables-file.ts';
import { Plan, swarmName, type Draft } from './plan.ts';
import { fates, keysWith } from './rules/fates.ts';
import { convertHostName } from './rules/host-name.ts';
import { convertImage, holdImages, keepImageOutside } from './rules/images.ts';
import { convertLifecycle, isOneOff } from './rules/lifecycle.ts';
import { convertNetworks } from './rules/networks.ts';
import { convertPorts } from './rules/ports.ts';
import { convertSettings } from './rules/settings.ts';
import { convertSocket } from './rules/socket.ts';
import { convertTraefik } from './rules/traefik.ts';
import { decideUnsupported } from './rules/unsupported.ts';
import { convertMounts, keepDataOutside } from './rules/volumes.ts';
import type { Change, Conversion, Folder, Options, OutputFile, Refusal } from './types.ts';
import { refusalWords } from './words/refusals.ts';

const refusal = (template: Text, values: Values = {}): Refusal => ({ ok: false, message: say(template, values) });

export const isOpen = ({ decision }: Change): boolean => decision !== undefined && decision.chosen === undefined;

/** Lists what the project has, but the stack doesn't need. */
function noteLeftOut(plan: Plan): void {
  const { project, disabledServices, composeFiles } = plan.read;
  const used = withoutUnused(project);
  for (const [name, { profiles = [] }] of Object.entries(disabledServices))
    plan.note('inactive-profile', ['services', name], { names: profiles.join(', ') });
  for (const kind of ['networks', 'volumes', 'secrets', 'configs', 'models'] as const)
    for (const key of Object.keys(project[kind]))
      if (!Object.hasOwn(used[kind], key) && key !== 'default') plan.gather('unused', [kind], `${kind}.${key}`);
  for (const key of keysWith('dropped', fates.project, project)) plan.gather('extensions', [], key);
  if (composeFiles.length > 1) plan.note('merged', [], { names: composeFiles.map(plan.shown).join(', ') });
  const { folder, options } = plan;
  if (options.files?.length) return;
  for (const name of folder.list(folder.directory).toSorted())
    if (/^(docker-)?compose\b.*\.ya?ml$/.test(name) && !plan.filesRead.includes(`${folder.directory}/${name}`))
      plan.gather('other-files', [], name);
}

function applyRules(plan: Plan): void {
  decideUnsupported(plan);
  for (const [name, spec] of Object.entries(plan.read.project.services)) {
    if (plan.work.outside.has(name)) continue;
    const draft: Draft = {
      name,
      spec,
      path: ['services', name],
      out: {},
      deploy: {},
      constraints: new Set(),
      hasData: false,
      isJob: false,
    };
    draft.isJob = isOneOff(plan, draft);
    plan.drafts.set(name, draft);
  }
  for (const draft of plan.drafts.values())
    for (const rule of [convertImage, convertSettings, convertMounts, convertPorts, convertLifecycle])
      rule(plan, draft);
  for (const name of plan.work.outside) {
    keepDataOutside(plan, name);
    keepImageOutside(plan, name);
  }
  holdImages(plan);
  convertNetworks(plan);
  for (const draft of plan.drafts.values()) convertHostName(plan, draft);
  convertSocket(plan, convertTraefik(plan));
  const servers = [...plan.drafts.values()].filter(({ isJob }) => !isJob);
  if (servers.length > 0 && servers.every(({ constraints }) => constraints.has(plan.pin))) plan.note('all-pinned', []);
  noteLeftOut(plan);
  plan.note('own-layer', []);
}

/** Lists what became of the project's variables, once everything that uses them is written. */
function noteVariables(plan: Plan): void {
  const { variables, folder, options } = plan;
  for (const name of variables.unset) plan.gather('unset-variable', [], name);
  for (const [name, other] of variables.renamed) plan.gather('renamed-variable', [], `${name} → ${other}`);
  // A page has no shell. There, the owner has typed them in for this project.
  for (const name of folder.isRealPath ? variables.kept.keys() : [])
    if (Object.hasOwn(options.variables ?? {}, name)) plan.gather('shell-variable', [], name);
}

/** Git only gets the files that are named here, so whatever DEPLOY.md or the owner adds later stays out too. */
const ignoreFile = (files: readonly OutputFile[]): string =>
  [
    '/*',
    '!/.gitignore',
    '!/versions.sh',
    '!/release.txt',
    ...files.flatMap(({ path, isPrivate }) => (isPrivate ? [] : `!/${path}`)),
  ]
    .map((line) => `${line}\n`)
    .join('');

/** The first choice that no decision offers. */
function wrongChoice({ changes, options }: Plan): Refusal | undefined {
  for (const { decision } of changes)
    if (decision?.chosen !== undefined && !decision.choices.some(({ id }) => id === decision.chosen))
      return refusal(refusalWords.choice, {
        id: decision.id,
        choice: options.choices?.[decision.id] ?? '',
        names: decision.choices.map(({ id }) => id).join(', '),
      });
  return undefined;
}

/** Converts a Compose project to a stack. It only reads `folder`. Choices for decisions that don't come up are ignored. */
export function convert(folder: Folder, given: Options = {}): Conversion | Refusal {
  const { name } = given;
  const registry = given.registry?.replace(/\/+$/, '');
  const options = registry === undefined ? given : { ...given, registry };
  if (name !== undefined && (swarmName(name) !== name || name.length > 30)) return refusal(refusalWords.name, { name });
  if (registry !== undefined && !/^[a-z\d][a-z\d.-]*(:\d+)?(\/[a-z\d][a-z\d._-]*)*$/.test(registry))
    return refusal(refusalWords.registry);
  const read = projectIn(folder, options);
  const large = read.filesRead.find((path) => isTooLarge(folder, path));
  if (large) return refusal(refusalWords.tooLarge, { name: relative(folder.directory, large), n: largestSource / 1e6 });
  if (!read.ok) {
    const message = messageWithoutValues(read.message.replaceAll(`${folder.directory}/`, ''));
    const missingFile = read.missingFile && relative(folder.directory, read.missingFile);
    return { ...refusal(refusalWords.unreadable, { message }), ...(missingFile && { missingFile }) };
  }
  const { length: n } = Object.keys(read.project.services);
  if (n > limits.services) return refusal(refusalWords.tooMany, { n, most: limits.services });
  if (n === 0) {
    const profiles = new Set(Object.values(read.disabledServices).flatMap((each) => each.profiles ?? []));
    return profiles.size > 0
      ? refusal(refusalWords.profiles, { names: [...profiles].join(', ') })
      : refusal(refusalWords.empty);
  }

  const plan = new Plan(folder, options, read, read.filesRead);
  applyRules(plan);
  const { work } = plan;
  const images = { id: 'images', choices: ['registry', 'ssh'] as const, safe: registry && 'registry' };
  const isCopied = work.builds.size > 0 && plan.decide('registry', [], images) === 'ssh';
  const isRemote =
    work.stores.size > 0 && plan.decide('data', [], { id: 'data', choices: ['stay', 'move'], safe: 'stay' }) === 'move';
  const wrong = wrongChoice(plan);
  if (wrong) return wrong;

  noteVariables(plan);
  plan.noteGathered();
  const asked = plan.changes.flatMap((change) => (isOpen(change) ? change.decision! : []));
  const open = [...new Map(asked.map((decision) => [decision.id, decision])).values()];
  const stack = stackFile(plan, open);
  const freeText = freeTextIn(stack, plan.declared);
  if (freeText.length > 0) plan.note('free-text', [], { lines: linesOf(freeText) });

  const services = Object.keys(read.project.services);
  const urgency = (change: Change): number => (isOpen(change) ? 0 : change.needsAttention ? 1 : 2);
  const position = ({ service }: Change): number =>
    service === undefined ? services.length : services.indexOf(service);
  const changes = plan.changes.toSorted((a, b) => urgency(a) - urgency(b) || position(a) - position(b));
  const variables = variablesFile(plan, isCopied ? 'localhost' : (registry ?? ''));
  const file = (path: string, content: string, isPrivate = false): OutputFile => ({ path, content, isPrivate });
  const kept = keptFile(plan);
  const guideParts = guide(plan, changes, { isCopied, isRemote });
  const files = [
    file('stack.yml', stack, freeText.length > 0),
    file('DEPLOY.md', guideText(guideParts, stack)),
    file('variables.sh', variables.text, true),
    file('steps.sh', stepsFile(plan, isRemote), true),
    ...(work.outside.size > 0 ? [file('outside.yml', outsideFile(plan))] : []),
    ...(kept === undefined ? [] : [file('kept.yml', kept)]),
    ...plan.files,
  ];
  return {
    ok: true,
    name: plan.name,
    files: [...files, file('.gitignore', ignoreFile(files))],
    guide: guideParts,
    changes,
    open,
    variables: variables.values,
    setup: [...labelCommands(plan), ...networkCommands(plan), ...work.secrets.values()],
    copies: [...work.stores.values()].flatMap((store) => (store.kind === 'unnamed' ? store : [])),
    services: Object.fromEntries([...plan.drafts.keys()].map((each) => [each, plan.serviceName(each)])),
  };
}
