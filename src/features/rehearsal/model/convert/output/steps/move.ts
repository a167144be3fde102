import type { Part } from './part.ts';

/** The cutover and the way back. `state/moved` exists from a complete backup until Compose has the data again. */
export const move: Part = (
  said,
) => `# A stopped container would start again with the engine, unless it loses its restart policy.
stop_old() {
  local ids id service
  ids=$(containers -a)
  [ -n "$ids" ] || return 0
  old container inspect $ids > state/new --format \\
    "{{.Id}} {{with .HostConfig.RestartPolicy}}{{or .Name \\"no\\"}}:{{.MaximumRetryCount}}{{end}} {{.State.Running}} $label"
  mv state/new state/containers
  for id in $ids; do
    service=$(of "$id" "$label")
    if $is_remote || ! among "$service" "\${outside[@]}"; then old update --restart no "$id" >/dev/null; fi
  done
  old compose -p "$project" stop
  ids=$(containers)
  [ -z "$ids" ] || old stop $ids >/dev/null
}

start_old() {
  local ids id policy was_running service running=()
  [ -e state/containers ] || return 0
  ids=$(containers -a --no-trunc)
  while read -r id policy was_running service; do
    among "$id" $ids || continue
    old update --restart "\${policy%:0}" "$id" >/dev/null
    if $was_running; then running+=("$service"); fi
  done < state/containers
  [ \${#running[@]} = 0 ] || old compose -p "$project" start "\${running[@]}"
  rm state/containers
}

copy_data() {
  local name id source
  for name in "\${copied[@]}"; do
    exists old "$name" || continue
    if [[ $name != /* ]]; then created+=("$name")
    elif look old "$name" 'test -f store'; then mkdir -p "\${name%/*}"; touch "$name"; chmod 644 "$name"; fi
    pack old "$name" | fill "$name"
  done
  for name in "\${unnamed[@]}"; do
    id=$(container "\${owners[$name]}")
    source=$(volume_at "$id" "\${targets[$name]}")
    created+=("$name")
    if [ -n "$source" ]; then pack old "$source" | fill "$name"
    else old cp -L "$id:\${targets[$name]}" - | fill "$name" "$(basename "\${targets[$name]}")"; fi
  done
}

undo() {
  set +e
  trap '' HUP PIPE
  rm -rf backups/incomplete
  [ \${#created[@]} = 0 ] || docker volume rm -f "\${created[@]}" >/dev/null
  start_old && say ${said('undone')}
}

cutover() {
  local path running
  if is_moved; then
    running=$(compose_runs)
    [ -z "$running" ] || fail ${said('bothRun')}
  else
    start_old
    check
    if [ -n "$recorded" ]; then echo "$recorded" > versions.sh; chmod 644 versions.sh; fi
    created=()
    trap undo EXIT
    stop_old
    copy_data
    save_latest "\${layers[@]}"
    touch state/moved
    trap - EXIT
  fi
  free_networks
  # Swarm rejects a task whose folder is missing. Mounting it once creates it, as under Compose.
  for path in "\${paths[@]}"; do [ -e "$path" ] || look docker "$path" true; done
}

finish() {
  local waiting service ids
  has_stack || fail ${said('noStack')}
  waiting=$(docker stack services --format '{{.Name}} {{.Replicas}}' "$stack" |
    awk '{ split(/completed/ ? substr($3, 2) : $2, n, "/") } n[1] != n[2] { print $1 }' |
    while read -r service; do
      # One that only restarts after a failure may have done its work.
      [[ $(docker service ps --format '{{.CurrentState}}' "$service") == Complete* ]] &&
        [ "$(docker service inspect --format '{{.Spec.TaskTemplate.RestartPolicy.Condition}}' "$service")" != any ] || echo "$service"
    done | xargs)
  [ -z "$waiting" ] || fail ${said('notUp')}
  for service in "\${services[@]}"; do
    ids=$(containers_of "$service" -a)
    [ -z "$ids" ] || old rm $ids
  done
}

# Whether the containers from before the cutover are here and untouched, and can be given the stack's data.
can_return() {
  local id name
  ! $is_remote && [ -e state/containers ] && [ ! -e release.txt ] && [ -z "$(compose_runs)" ] || return 1
  while read -r id _; do has container "$id" || return 1; done < state/containers
  for name in "\${!owners[@]}"; do
    id=$(container "\${owners[$name]}")
    [ -n "$id" ] && [ -n "$(volume_at "$id" "\${targets[$name]}")" ] || return 1
  done
}

back() {
  local name source build=()
  if ! is_moved; then start_old; say ${said('notMoved')}; return; fi
  is_whole
  touch state/moved
  # Their containers would keep the stack's networks.
  if [ \${#outside[@]} != 0 ] && has_stack; then docker compose -p "$project" rm --stop --force "\${outside[@]}"; fi
  if has_stack || ! none network ls -q "\${in_stack[@]}"; then docker stack rm "$stack"; fi
  await none ps -aq "\${in_stack[@]}"
  await none network ls -q "\${in_stack[@]}"
  restore_networks
  if can_return; then
    for name in "\${!owners[@]}"; do
      source=$(volume_at "$(container "\${owners[$name]}")" "\${targets[$name]}")
      if [ "$source" = "$name" ] || ! has volume "$name"; then continue; fi
      pack docker "$name" | fill "$source"
      docker volume rm "$name" >/dev/null
    done
    rm state/moved
    start_old
  else
    [ ! -e release.txt ] || build=(--build)
    compose up -d --force-recreate "\${build[@]}"
    rm -f state/moved state/containers
    [ ! -e kept.yml ] || say ${said('useKept')}
  fi
}

mkdir -p state
is_new=false
case \${1-} in
  vet | check | cutover | finish | restore | back | compose) "$@" ;;
  back-up) back_up ;;
  install) is_new=true; cutover ;;
  *) fail 'bash steps.sh check | cutover | install | finish | back-up | restore [FOLDER] | back | compose …' ;;
esac`;
