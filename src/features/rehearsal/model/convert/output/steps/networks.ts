import type { Part } from './part.ts';

/** The move from Compose's bridges to overlays, and back. */
export const networks: Part = (
  said,
) => `# A bridge has to make way for the overlay of the same name. state/ remembers how to bring it back.
is_local() { [ "$(docker network inspect --format '{{.Scope}}' "$1" 2>/dev/null)" = local ]; }
remove_network() { docker network rm "$1" >/dev/null 2>&1 || true; ! has network "$1"; }

check_networks() {
  local name others ours
  ours=$(containers -a)
  for name in "\${networks[@]}" "\${shared_networks[@]}"; do
    is_local "$name" || continue
    others=$(docker ps --filter "network=$name" --format '{{.ID}} {{.Names}}' | awk -v ours="\${ours//$'\\n'/ }" '!index(ours, $1) { print $2 }' | xargs)
    if ! among "$name" "\${shared_networks[@]}"; then [ -z "$others" ] || problem ${said('joinedNetwork')}
    elif [ "$(docker network inspect --format '{{.Driver}}' "$name")" != bridge ]; then problem ${said('notBridge')}
    elif [ -n "$others" ]; then say ${said('sharedNetwork')}; fi
  done
}

# Stops a network's containers and removes it. With options, it's created anew, and they join it and start again.
replace_network() {
  local name=$1 file=state/$1.members id ids options running=''
  touch "$file"
  if has network "$name"; then
    ids=$(docker ps -aq --filter "network=$name") running=$(docker ps -q --filter "network=$name")
    for id in $ids; do
      grep -q "^$id" "$file" || docker container inspect --format "$id{{with index .NetworkSettings.Networks \\"$name\\"}}
        {{- range .Aliases}} --alias={{.}}{{end}}{{with .IPAMConfig}} --ip={{.IPv4Address}}{{end}}{{end}}" "$id" |
        sed -E 's/ --ip=([^0-9].*)?$//' >> "$file"
      docker stop "$id" >/dev/null
      docker network disconnect "$name" "$id"
    done
    await remove_network "$name"
  fi
  [ $# != 1 ] || return 0
  docker network create "\${@:2}" "$name" >/dev/null
  while read -r id options; do
    is_local "$name" || options=\${options%--ip=*}
    if has container "$id"; then docker network connect $options "$name" "$id"; fi
  done < "$file"
  [ -z "$running" ] || docker start $running >/dev/null
}

free_networks() {
  local name
  for name in "\${networks[@]}" "\${shared_networks[@]}"; do
    if is_local "$name"; then
      docker network inspect --format '--driver={{.Driver}}
--internal={{.Internal}}
--ipv6={{.EnableIPv6}}{{range .IPAM.Config}}
--subnet={{.Subnet}}{{end}}{{range $key, $value := .Labels}}
--label={{$key}}={{$value}}{{end}}{{range $key, $value := .Options}}
--opt={{$key}}={{$value}}{{end}}' "$name" > "state/$name.bridge"
    elif has network "$name"; then continue; fi
    if among "$name" "\${shared_networks[@]}"; then replace_network "$name" --driver overlay --attachable
    else replace_network "$name"; fi
  done
}

# A shared overlay stays if another stack has joined it meanwhile.
restore_networks() {
  local name id options used
  used=$(docker service ls -q 2>/dev/null | xargs -r docker service inspect --format '{{json .Spec.TaskTemplate.Networks}}') || true
  for name in "\${networks[@]}" "\${shared_networks[@]}"; do
    [ -e "state/$name.bridge" ] || continue
    id=$(docker network inspect --format '{{.Id}}' "$name" 2>/dev/null) || id=''
    if [[ -n $id && $used == *"$id"* ]]; then continue; fi
    mapfile -t options < "state/$name.bridge"
    # Another network may have taken its addresses.
    if id=$(docker network create "\${options[@]}" "$name-trial" 2>/dev/null); then docker network rm "$id" >/dev/null
    elif ! is_local "$name"; then mapfile -t options < <(grep -v '^--subnet=' "state/$name.bridge"); fi
    replace_network "$name" "\${options[@]}"
    rm "state/$name.bridge" "state/$name.members"
  done
}`;
