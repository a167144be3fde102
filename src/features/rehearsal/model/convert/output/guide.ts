import { say, type Text } from '../../../../../i18n/text.ts';
import { registryOf } from '../../../../../lab/rules/workloads.ts';
import { shellWord } from '../../../../../shell/shell-word.ts';
import { markdownBlock, markdownText } from '../../../../../text/escape.ts';
import type { Plan } from '../plan.ts';
import type { Change, GuidePart } from '../types.ts';
import { guideWords as words } from '../words/guide.ts';
import { isAdvice } from './advice.ts';
import {
  buildCommands,
  chain,
  composeCommand,
  deployCommand,
  firstJobCommands,
  labelCommands,
  load,
} from './commands.ts';
import { headline } from './list.ts';
import { backedUp, isUncopyable } from './steps/index.ts';

export interface Route {
  /** Images are copied to the nodes, without a registry. */
  readonly isCopied: boolean;
  /** The Compose app runs on a server that isn't this manager. */
  readonly isRemote: boolean;
}

/** The app's variables mustn't stay in the shell, where another project's Compose would take them for its own. */
const contained = (block: string): string => (block.includes(load) ? `(\n${block}\n)` : block);

/** The parts of DEPLOY.md. */
export function guide(plan: Plan, changes: readonly Change[], { isCopied, isRemote }: Route): GuidePart[] {
  const { name, work, options } = plan;
  const { language = 'en', registry } = options;
  const text = (template: Text): string => say(template, { stack: name })[language];
  const step = (template: Text, commands: readonly string[]): string[] =>
    commands.length > 0 ? [text(template), markdownBlock(contained(commands.join('\n')), 'sh').trimEnd()] : [];
  let sections = 0;
  const section = (title: Text, ...parts: readonly GuidePart[][]): GuidePart[] =>
    parts.flat().length > 0 ? [`## ${++sections}. ${text(title)}`, ...parts.flat()] : [];
  const item = (change: Change): string => `- ${markdownText(`${headline(change, language)} ${change.why[language]}`)}`;
  const listOf = (template: Text, entries: readonly Change[]): string[] =>
    entries.length > 0 ? [text(template), entries.map(item).join('\n')] : [];

  const lacksRegistry = work.builds.size > 0 && !isCopied && registry === undefined;
  const run = (what: string): string => `bash steps.sh ${what}`;
  const loaded = (commands: readonly string[]): string[] => (commands.length > 0 ? [load, ...commands] : []);
  const hasData = backedUp(plan).length > 0;
  const isHeld = [...work.versions.values()].some(({ key }) => key === 'image');
  const leavesStores = isRemote && [...work.stores.values()].some((store) => isUncopyable(plan, store));
  const hasBuilds = work.builds.size > 0;
  const builds = hasBuilds ? buildCommands(plan, isCopied) : [];
  const host = registryOf(`${registry ?? ''}/`);
  const login =
    registry === undefined
      ? `${load} && docker login "\${STACK_REGISTRY%%/*}"`
      : `docker login${host ? ` ${shellWord(host)}` : ''}`;
  const deploy = plan.drafts.size > 0 ? [deployCommand(plan)] : [];
  // Without the stack, the app may be back under Compose, and two of them would share the data.
  const isDeployed = `docker stack ps -q ${name} >/dev/null`;
  const again = (...before: string[]): string[] =>
    deploy.length > 0 ? chain([isDeployed, ...before, load, ...deploy]) : [];
  const services = [...plan.drafts.keys()].map((each) => `${name}_${plan.serviceName(each)}`);
  const outside = [...work.outside].join(' ');
  const advice = changes
    .filter(({ kind }) => isAdvice(kind))
    .map((change) => ({ kind: change.kind, service: plan.serviceName(change.service!), line: item(change) }));
  const made = changes.filter(({ decision }) => decision && Object.hasOwn(options.choices ?? {}, decision.id));
  const answers = new Set(made.map(({ decision }) => `--choose ${shellWord(`${decision!.id}=${decision!.chosen!}`)}`));
  const ports = made.flatMap((change) => {
    const choice = change.decision!.choices.find(({ id }) => id === change.decision!.chosen)!;
    return change.kind === 'bound-port'
      ? `- ${markdownText(`${headline(change, language)} ${choice.text[language]}`)}`
      : [];
  });
  return [
    `# ${text(words.title)}`,
    ...listOf(
      words.open,
      changes.filter(({ decision }) => decision && decision.chosen === undefined),
    ),
    text(isRemote ? words.whereRemote : words.where),
    text(options.out === undefined ? words.twoDownloads : words.notInGit),
    text(plan.folder.isRealPath ? words.projectPath : words.inProject),
    ...section(
      words.prepare,
      step(words.init, [
        `[ "$(docker info --format '{{.Swarm.LocalNodeState}}')" = active ] || docker swarm init`,
        'docker swarm join-token manager',
        'docker swarm join-token worker',
      ]),
      step(words.label, labelCommands(plan)),
      step(lacksRegistry ? words.loadWithRegistry : words.load, ['chmod 600 variables.sh']),
    ),
    ...section(
      words.build,
      step(words.login, hasBuilds && !isCopied ? [login] : []),
      step(words.ignore, loaded([...work.ignores])),
      hasBuilds ? [text(words.context)] : [],
      step(isCopied ? words.copy : words.push, chain(loaded(builds))),
    ),
    ...section(words.secrets, step(words.createSecrets, loaded([...work.secrets.values()]))),
    ...section(
      words.inspect,
      step(words.oldServer, isRemote ? ["printf 'user@host: '; read -r OLD_SERVER; export OLD_SERVER"] : []),
      step(words.askContainers, [run('check')]),
      isHeld ? [text(words.versions)] : [],
      answers.size > 0 && options.out !== undefined
        ? [text(words.answers), markdownBlock([...answers].join(' ')).trimEnd()]
        : [],
    ),
    ...section(
      words.deploy,
      [text(words.noAutostart)],
      ports.length > 0 ? [text(words.ports), ports.join('\n')] : [],
      work.networks.length > 0 ? [text(words.networks)] : [],
      step(words.notCopied, leavesStores ? [run('cutover')] : []),
      step(isRemote ? words.cutoverRemote : words.cutover, chain([run('cutover'), load, ...deploy])),
      step(
        words.outside,
        outside ? chain([run('cutover'), load, composeCommand(plan, '-f outside.yml up -d --no-deps', outside)]) : [],
      ),
    ),
    ...section(
      words.check,
      step(
        words.checkTasks,
        services.length > 0 ? [`docker stack services ${name}`, `docker stack ps --no-trunc ${name}`] : [],
      ),
      step(
        words.logs,
        services.map((each) => `docker service logs --tail 20 ${each}`),
      ),
      step(words.finish, services.length > 0 ? [run('finish')] : []),
    ),
    ...section(
      words.release,
      step(words.backUp, hasData ? [run('back-up')] : []),
      hasBuilds
        ? step(
            words.releaseImages,
            chain([
              isDeployed,
              load,
              'previous=$STACK_RELEASE',
              'STACK_RELEASE=$(date +%Y%m%d-%H%M%S)',
              ...builds,
              ...firstJobCommands(plan),
              ...deploy,
              'echo "$previous" > previous-release.txt',
              'echo "$STACK_RELEASE" > release.txt',
            ]),
          )
        : step(words.releaseFile, again()),
      isHeld ? [text(words.upgrade), text(words.newerBuild)] : [],
      firstJobCommands(plan).length > 0 ? [text(words.failedJob)] : [],
      [{ introduction: text(words.beforeRelease), advice }],
      [text(words.graceful)],
    ),
    ...section(
      words.rollBack,
      hasBuilds
        ? step(words.previousRelease, again('cp previous-release.txt release.txt'))
        : step(words.previousFile, again()),
      step(words.restore, hasData ? [run('restore')] : []),
      step(isRemote ? words.backOnNewServer : words.back, [run('back')]),
      isHeld ? [text(words.backWithUpgrade)] : [],
    ),
  ];
}
