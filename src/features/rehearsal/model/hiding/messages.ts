/*
 * Docker's errors and the output of programs may quote any value. So a report shows a message only as far as it consists of
 * known phrases, which contain nothing but names, paths and numbers. A message that is missing here is hidden, never leaked.
 */

/** What a report shows in place of a hidden value. */
export const ellipsis = '…';

const name = String.raw`[\w.-]+`;
const path = String.raw`[\w./~@+-]+`;
const image = String.raw`[\w./:@-]+`;
/** A key in a stack file with its parents: `services.web.ports.0`. */
const key = String.raw`(?:\(root\)|(?:services|networks|volumes|secrets|configs|version|x-)[\w./[\]-]*)`;
const type = '(?:string|number|integer|boolean|mapping|list|null)';

const linesOf = (table: string): string[] => table.trim().split(/\n\s*/);
const patterns = (table: string): RegExp[] => linesOf(table).map((line) => new RegExp(`^[\\s"():;,.]*(?:${line})`));

/** Phrases that may be followed by another phrase. One regular expression per line; the first match is used. */
const phrases = [
  // The YAML parser.
  ...patterns(String.raw`
    yaml: (?:line \d+: )?(?:(?:did not find|could not find|found) (?:'.'|[\w <>%-])+|invalid [\w ]*(?:UTF-8|Unicode) \w+)$
    yaml(?=:)|line \d+|unmarshal errors|top-level object must be a mapping
    mapping key "(?:${name}|<<)" already defined at line \d+
    (?:mapping (?:values|keys)|block sequence entries) are not allowed in this context|control characters are not allowed
    map merge requires map or sequence of maps as the value|anchor '${name}' value contains itself
    json: unsupported (?:type: map.*|value: (?:NaN|.Inf))
  `),
  // The client, while it reads a stack file.
  ...patterns(String.raw`
    Additional property ${name} is not allowed|(?:type|soft|hard|version) is required
    must be a ${type}(?:(?:,| or) ${type})*|must be one of the following: "start-first", "stop-first"
    Does not match format '\w+'|Must be greater than or equal to \d+|array items\[\d+,\d+\] must be unique
    Must validate one and only one schema \(oneOf\)
    unsupported Compose file version: [\d.]+|version mismatched between two composefiles : [\d.]+ and [\d.]+
    [Cc]ompose file contains unsupported options|Configuration contains forbidden properties
    extends: Support for .extends. is not implemented yet
    (?:cpu_quota|cpu_shares|cpuset|mem_limit|memswap_limit): Set resource limits using deploy\.resources
    volume_driver: Instead of setting the volume driver .*|volumes_from: To share a volume between services.*
    Ignoring unsupported options: [a-z_, ]+|Ignoring deprecated options
    container_name: Setting the container name is not supported|expose: Exposing ports is unnecessary .*
    time="[\dTZ:-]+" level=warning msg="(?:ignoring IP-address |\w+ ${name}: \w+\.external\.name is deprecated ).*
    invalid interpolation format for ${key}: "required variable \w+ is missing a value
    decoding failed due to the following error\(s\)|error while interpolating ${key}
    error decoding '[\w.[\]]*': (?:EOF found [a-z ]+|invalid empty volume spec|invalid suffix: '[a-zA-Z]{1,3}')
    invalid image reference for service ${name}|no image specified|invalid reference format
    invalid (?:restart policy format|credential spec)[\w :,"]*$|duplicate \w+ target for ${name} not allowed|value is too precise
    undefined (?:network|volume|secret|config) "${name}"|(?:open|read) ${path}: (?:no such file or|is a) directory
    replicas can only be used with replicated or replicated-job mode|test and disable can't be set at the same time
    volume type must be volume, bind, tmpfs, npipe, or cluster|\w+ options are incompatible with type \w+
    invalid \w+ source, source (?:cannot|must) be empty|field Source must not be empty
    conflicting parameters "external" and "\w+" specified for volume "${name}"
    \w+\.(?:external\.name|driver) and \w+\.(?:name|file) conflict; only use \w+\.\w+
    network "${name}" is declared as external, but
    could not be found\. You need to create a swarm-scoped network before the stack is deployed
    it is not in the right scope: "\w+" instead of "swarm"
    (?:secret|config|network)s? not found: ${name}(?:, ${name})*|(?:service|network|volume|secret|config) ${name}(?=:)
    ${key}(?= (?:must|Must|Additional|Does not|array|\w+ is required|services\.))
  `),
  // The daemon, when it gets the stack.
  ...patterns(String.raw`
    rpc error: code = Unknown desc = (?:key|value) '.*' is invalid$
    failed to (?:create|update) (?:service|network|secret|config) ${name}|Error response from daemon|rpc error: code = \w+ desc =
    image ${image} could not be accessed on a registry to record\s+its digest\.[^]*?versions of the image
    constraint expected one operator from ==, !=|invalid (?:RestartCondition|resolution mode|Mount\w+): "${name}"
    unrecognized update (?:failure action|order) ${name}
    The network ${name} cannot be used with services\..*|plugin "[\w./:-]+" not found|service mode change is not allowed
    invalid network config|invalid subnet [\w./:]*: (?:invalid CIDR block notation|it should be ${path})|invalid pool request.*
    only one instance of "\w+" network is allowed|operation is not permitted on predefined \w+ network
    Service cannot be explicitly attached to the ingress .*|service needs ingress .*|could not find the corresponding predefined .*
    \w+ data must be larger than 0 .*|invalid name, only 64 .*|name conflicts with an existing object.*
    only updates to Labels are allowed|network with name ${name} already exists
    port '\d+' is already in use by service '${name}' \(\w+\) as (?:a host-published|an ingress) port
    name must be (?:valid as a DNS name component|63 characters or fewer)|Jobs may not have an update config
    invalid (?:cpu|memory) value [\d.e-]+: Must be at least [\w.]+|TaskSpec: [a-z-]+ cannot be [\w ]+
    ContainerSpec: (?:duplicate mount point: ${path}|\w+ in HealthConfig cannot be (?:negative|less than 1ms))
    EndpointSpec: (?:duplicate published ports provided|port published with ingress mode can't be used with dnsrr mode)
    \w+ references '${name}' and '${name}' have a conflicting target: '${path}'
  `),
  // Tasks that don't run.
  ...patterns(String.raw`
    no task|task state: [a-z]+$
    no suitable node|max replicas per node limit exceed|\d+ nodes? not available for new tasks
    (?:insufficient resources|missing plugin|scheduling constraints not satisfied|unsupported platform) on \d+ nodes?
    host-mode port already in use on \d+ nodes?|No such image: ${image}
    (?:unknown: )?failed to resolve reference "${image}"(?:: ${image}: not found)?|failed to do request: Head "https?://${image}"
    pull access denied for ${image}, repository does not exist or may require 'docker login'
    dial tcp: lookup ${name}(?: on [\d.:]+)?: no such host
    invalid mount config for type "\w+"|bind source path does not exist: ${path}
    invalid mount (?:target|source), must be an absolute path: (?:\w:)?${path}
    starting container failed|failed to create task for container|failed to create shim task|OCI runtime create failed
    runc create failed|unable to start container process|error during container init
    dockerexec: unhealthy container
  `),
];

/** Phrases that introduce a value or a program's output. Whatever follows them is hidden. */
const openings = patterns(String.raw`
  unknown anchor |cannot decode |invalid map key: |invalid interpolation format for ${key}: |failed to cast to expected type:\s
  invalid env file \(${path}\): |error decoding '[\w.[\]]*': (?:invalid \w+: )?|invalid spec: |failed to parse |[Uu]nknown mode:\s
  Additional property |repository name |ContainerSpec: |unknown restart policy: |invalid restart policy: unknown policy |exec: |unable to find (?:user|group) |expanding \w+(?: \w+)? failed:\s
  task: non-zero exit \(-?\d+\)(?:: dockerexec: unhealthy container)?"?(?: \()?|unhealthy container \(
`);

/**
 * Fixed explanations, which are still shown in the hidden part, so they must have no room for a value. In order, they come
 * from Docker, the system and its tools, PostgreSQL, MySQL and MariaDB, Redis, nginx and Traefik.
 */
const explanations = linesOf(String.raw`
  you may need to escape any \$ with another \$|contains whitespaces|no variable name on line|as a rational number
  is not a valid repository/tag|must be lowercase|is not allowed$|is missing a value|too many colons
  empty section between colons|executable file not found in \$PATH|no matching entries in passwd file
  invalid (?:syntax|duration|option|port|parameter|value|condition|URL prefix|return code|location modifier|number of arguments|node)
  no such file or directory|is a directory|permission denied|read-only file system|address already in use|connection refused
  The requested URL returned error: \d{3}|Couldn't connect to server|(?:curl|wget): (?:command )?not found|command not found
  Database is uninitialized and (?:superuser password|password option) is not specified|database files are incompatible with server
  (?:both |and )(?:POSTGRES|MYSQL|MARIADB)_(?:(?:ROOT_)?PASSWORD|USER|DB|DATABASE)(?:_FILE are set \(but are exclusive\))?
  execution of the PostgreSQL server is not permitted|could not access the server configuration file|in 18\+, these Docker images
  could not create (?:(?:unix socket )?lock file|any TCP/IP sockets)|docker-entrypoint-initdb\.d|syntax error|does not exist|already exists
  Unable to create temporary file|Can't start server|You have an error in your SQL syntax|No database selected|Unknown database|doesn't exist
  can't open config file|(?:Bad directive or )?wrong number of arguments|Failed listening on port
  argument (?:couldn't be parsed into an integer|must be between 0 and 65535 inclusive)
  host not found in upstream|unknown directive|directive (?:is duplicate|is not allowed here)|is not terminated by ";"|has no opening "\{"
  unexpected (?:end of file|"[;{}]")|expecting (?:";" or )?"\}"|it must be "on" or "off"|unknown(?= "\w+" variable)|(?<=" )variable$
  no "events" section in configuration|no "ssl_certificate(?:_key)?" is defined|cannot load certificate(?: key)?|key values mismatch
  missing closing parenthesis|is not writable|in(?= /\S+:\d+$)|:\d+$(?<=\[emerg\] .* in /\S+)
  (?:\x60(?:swarmMode|namespace)\x60 option|Pilot configuration|(?:Marathon|Rancher) provider|Tracing(?: backend)?) has been removed(?: in v3)?
  please use the Swarm Provider instead|HTTP3 is not an experimental feature in v3|no valid configuration found in file
  failed to decode configuration from (?:flags|environment variables)|field not found|cannot be a standalone element
  bad flag syntax|flag needs an argument|missing port in address|unsupported file extension|yaml: line \d+
`);
const explanation = new RegExp(`((?:[:;,]? )?(?:${explanations.join('|')})(?:[:;,]? )?)`, 'i');

const matchOf = (candidates: readonly RegExp[], text: string): string | undefined =>
  candidates.map((pattern) => pattern.exec(text)?.[0]).find((match) => match !== undefined);

/**
 * A message from Docker or from a task, without anything that could be a free-form value.
 *
 * @param variables those that it may name. Any other name may be what follows a `$` in a password
 */
export function hideValuesIn(message: string, variables: readonly string[] = []): string {
  return knownPartOf(message).replace(/(?<=required variable )\w+/g, (each) =>
    variables.includes(each) ? each : ellipsis,
  );
}

function knownPartOf(message: string): string {
  let known = 0;
  for (let phrase = matchOf(phrases, message); phrase; phrase = matchOf(phrases, message.slice(known)))
    known += phrase.length;
  const unknown = message.slice(known);
  known += (matchOf(openings, unknown) ?? /^[\s"():;,.]*$|^[:\s]*/.exec(unknown)?.[0] ?? '').length;
  const [shown, hidden] = [message.slice(0, known), message.slice(known)];
  if (hidden === '') return shown;
  const closing = shown.endsWith('(') ? ')' : shown.lastIndexOf('"') === 0 ? '"' : '';
  // The explanations are at the odd positions.
  const parts = (hidden.at(-1) === closing ? hidden.slice(0, -1) : hidden).split(explanation);
  return shown + parts.map((part, i) => (i % 2 === 1 ? part : part && ellipsis)).join('') + closing;
}
