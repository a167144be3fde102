import type { Part } from './part.ts';

/** How the steps find the app, under Compose and as a stack. */
export const basics: Part = (said) => `say() { printf '%s\\n' "$*" >&2; }
fail() { say "$@"; exit 1; }
among() { local each; for each in "\${@:2}"; do [ "$each" != "$1" ] || return 0; done; return 1; }
await() {
  local i waited=$*
  for ((i = 0; i < 300; i++)); do if "$@"; then return; fi; sleep 1; done
  fail ${said('timeout')}
}
none() { local found; found=$(docker "$@") && [ -z "$found" ]; }
has() { docker "$1" inspect "$2" >/dev/null 2>&1; }

# Docker on the server that runs the Compose app.
old() { if $is_remote; then docker -H "ssh://\${OLD_SERVER:?}" "$@"; else docker "$@"; fi; }
of() { old container inspect --format "$2" "$1"; }
label='{{index .Config.Labels "com.docker.compose.service"}}'
volume_at() { of "$1" "{{range .Mounts}}{{if eq .Destination \\"$2\\"}}{{.Name}}{{end}}{{end}}"; }

# What "docker compose run" leaves behind has the service's label too, but not its data.
containers() {
  old ps -q --filter "label=com.docker.compose.project=$project" --filter label=com.docker.compose.oneoff=False "$@"
}
containers_of() { containers --filter "label=com.docker.compose.service=$1" "\${@:2}"; }
container() { containers_of "$1" -a | tail -n 1; }
compose_runs() { local each; for each in "\${services[@]}"; do containers_of "$each"; done; }

in_stack=(--filter "label=com.docker.stack.namespace=$stack")
has_stack() { [ -n "$(docker service ls -q "\${in_stack[@]}" 2>/dev/null)" ]; }
is_moved() { [ -e state/moved ] || has_stack; }`;
