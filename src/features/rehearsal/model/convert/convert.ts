import { say, type Text, type Values } from '../../../../i18n/text.ts';
import { withoutUnused } from '../../../../lab/rules/compose-project.ts';
import { withoutSecrets } from '../../../../sharing/secrets/index.ts';
import { projectIn, relative } from './folder.ts';
import { guideText } from './output/advice.ts';
import { labelCommands, networkCommands } from './output/commands.ts';
import { guide } from './output/guide.ts';
import { keptFile, outsideFile } from './output/overrides.ts';
import { variablesFile } from './output/shell.ts';
import { stackFile } from './output/stack-file.ts';
import { lockedPath } from './passwords.ts';
import { Plan, swarmName, type Draft } from './plan.ts';
import { fates, keysWith } from './rules/fates.ts';
import { convertImage, keepImageOutside } from './rules/images.ts';
import { convertLifecycle, isOneOff } from './rules/lifecycle.ts';
import { convertNetworks } from './rules/networks.ts';
import { convertPorts } from './rules/ports.ts';
import { convertSettings } from './rules/settings.ts';
import { convertTraefik } from './rules/traefik.ts';
import { decideUnsupported } from './rules/unsupported.ts';
import { convertMounts, keepDataOutside } from './rules/volumes.ts';
import type { Change, Conversion, Folder, Options, OutputFile, Refusal } from './types.ts';
import { refusalWords } from './words/refusals.ts';

const refusal = (template: Text, values: Values = {}): Refusal => ({ ok: false, message: say(template, values) });

const isOpen = ({ decision }: Change): boolean => decision !== undefined && decision.chosen === undefined;

/** Lists what the project has, but the stack doesn't need. */
function noteLeftOut(plan: Plan): void {
  const { project, disabledServices, composeFiles } = plan.read;
  const used = withoutUnused(project);
  for (const [name, { profiles = [] }] of Object.entries(disabledServices))
    plan.note('inactive-profile', ['services', name], { values: { names: profiles.join(', ') } });
  for (const kind of ['networks', 'volumes', 'secrets', 'configs', 'models'] as const)
    for (const key of Object.keys(project[kind]))
      if (!Object.hasOwn(used[kind], key) && key !== 'default') plan.gather('unused', [kind], `${kind}.${key}`);
  for (const key of keysWith('dropped', fates.project, project)) plan.gather('extensions', [], key);
  if (composeFiles.length > 1) plan.note('merged', [], { values: { names: composeFiles.map(plan.shown).join(', ') } });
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
      needsOneWriter: false,
      isJob: false,
    };
    draft.isJob = isOneOff(plan, draft);
    plan.drafts.set(name, draft);
  }
  for (const draft of plan.drafts.values())
    for (const rule of [convertImage, convertSettings, convertPorts, convertMounts, convertLifecycle])
      rule(plan, draft);
  for (const name of plan.work.outside) {
    keepDataOutside(plan, name);
    keepImageOutside(plan, name);
  }
  convertNetworks(plan);
  convertTraefik(plan);
  const servers = [...plan.drafts.values()].filter(({ isJob }) => !isJob);
  if (servers.length > 0 && servers.every(({ constraints }) => constraints.has(plan.pin))) plan.note('all-pinned', []);
  noteLeftOut(plan);
  for (const name of plan.variables.unset) plan.gather('unset-variable', [], name);
  plan.noteGathered();
}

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
  if (!read.ok) {
    const message = withoutSecrets(read.message.replaceAll(`${folder.directory}/`, ''));
    const missingFile = read.missingFile && relative(folder.directory, read.missingFile);
    return { ...refusal(refusalWords.unreadable, { message }), ...(missingFile && { missingFile }) };
  }
  if (Object.keys(read.project.services).length === 0) {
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

  const services = Object.keys(read.project.services);
  const rank = (change: Change): number => (isOpen(change) ? -2 : services.indexOf(change.service ?? ''));
  const changes = plan.changes.toSorted((a, b) => rank(a) - rank(b));
  const open = changes.flatMap((change) => (isOpen(change) ? change.decision! : []));
  const variables = variablesFile(plan, isCopied ? 'localhost' : (registry ?? ''));
  const file = (path: string, content: string, isPrivate = false): OutputFile => ({ path, content, isPrivate });
  const ignored = [
    'variables.sh',
    'secrets/',
    'backups/',
    '.converted',
    lockedPath,
    ...plan.files.flatMap(({ path, isPrivate }) => (isPrivate && !path.startsWith('secrets/') ? path : [])),
  ];
  const kept = keptFile(plan);
  const ignoreFile = ignored.map((path) => `/${path}\n`).join('');
  const stack = stackFile(plan, open);
  const guideParts = guide(plan, changes, { isCopied, isRemote });
  return {
    ok: true,
    name: plan.name,
    files: [
      file('stack.yml', stack),
      file('DEPLOY.md', guideText(guideParts, stack)),
      file('variables.sh', variables.text, true),
      file('.gitignore', ignoreFile),
      ...(work.outside.size > 0 ? [file('outside.yml', outsideFile(plan))] : []),
      ...(kept === undefined ? [] : [file('kept.yml', kept)]),
      ...plan.files,
    ],
    guide: guideParts,
    hasPasswords: plan.hasPasswords,
    changes,
    open,
    variables: variables.values,
    setup: [...labelCommands(plan), ...networkCommands(plan), ...work.secrets.values()],
    services: Object.fromEntries([...plan.drafts.keys()].map((each) => [each, plan.serviceName(each)])),
  };
}
