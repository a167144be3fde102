import type { Part } from './part.ts';

/** What only the running containers can tell. It writes no file, so the owner can convert again into the same folder. */
export const check: Part = (said) => `problem() { say "$@"; problems=$((problems + 1)); }

host_name() {
  local id value
  id=$(container "$2")
  if [ -n "$id" ]; then value=$(of "$id" '{{.Config.Hostname}}'); printf 'export %s=%q\\n' "$1" "$value"; fi
}

# An image may have a digest in several repositories, or in none. In containerd's store, its ID is its digest.
digest() {
  local service=$2 id image value
  id=$(container "$service")
  [ -n "$id" ] || return 0
  image=$(of "$id" '{{.Image}}')
  value=$(old image inspect --format '{{range .RepoDigests}}{{println .}}{{end}}' "$image" |
    awk -F @ -v name="$3" '$1 == name && !found++ { print $2 }') || value=''
  if [[ -z $value && $(old info --format '{{.DriverStatus}}') == *io.containerd.snapshotter* ]]; then value=$image; fi
  if [ -n "$value" ]; then echo "export $1=@$value"; else say ${said('noDigest')}; fi
}

# The ports on which a container only listens at its own address. A task's published ones are reached at another, and
# its service's name leads to a virtual IP, unless it's the host name too.
narrow_ports() {
  local published is_named=0
  [ "$(of "$1" '{{.State.Running}}')" != false ] || return 0
  [ "$(of "$1" '{{.HostConfig.NetworkMode}}')" != host ] || return 0
  [ "$(of "$1" '{{.Config.Hostname}}')" != "$2" ] || is_named=1
  published=$(of "$1" '{{range $port, $_ := .HostConfig.PortBindings}} {{$port}}{{end}}')
  old run --rm --log-driver none --network "container:$1" alpine netstat -ltn | awk -v published="$published " -v is_named=$is_named '
    { port = $4; sub(/.*:/, "", port) }
    $1 !~ /^tcp/ || (is_named && !index(published, " " port "/tcp ")) || $4 ~ /^(127\\.|::1:|::ffff:127\\.)/ { next }
    { if ($4 ~ /^(0\\.0\\.0\\.0|::):/) open[port]; else narrow[port] }
    END { for (port in narrow) if (!(port in open)) print port }' | xargs
}

check_container() {
  local id=$1 name service ports files count volumes volume path
  name=$(of "$id" '{{slice .Name 1}}') service=$(of "$id" "$label")
  if ! among "$service" "\${services[@]}" "\${outside[@]}"; then
    [ -z "$(containers --filter "id=$id")" ] || problem ${said('notInStack')}
    return
  fi
  if among "$service" "\${services[@]}" && [ -n "$(containers --filter "id=$id" --filter health=unhealthy)" ]; then
    problem ${said('unhealthy')}
  fi
  if among "$service" "\${services[@]}"; then
    ports=$(narrow_ports "$id" "$service")
    [ -z "$ports" ] || problem ${said('narrowPorts')}
  fi
  files=$(own_files "$id")
  for volume in "\${unnamed[@]}"; do
    [ "$(container "\${owners[$volume]}")" = "$id" ] || continue
    files=$(folder=\${targets[$volume]%/}/ awk 'index($0 "/", ENVIRON["folder"]) != 1' <<< "$files")
  done
  if [ -n "$files" ]; then
    layers+=("$id") count=$(wc -l <<< "$files")
    say ${said('ownFiles')}
    sed -n '1,20s/^/  /p' <<< "$files" >&2
    [ "$count" -le 20 ] || say "  … docker diff $name"
  fi
  volumes=$(of "$id" '{{range .Mounts}}{{if .Name}}{{println .Name .Destination}}{{end}}{{end}}')
  while read -r volume path; do
    if [[ ! $volume =~ ^[0-9a-f]{64}$ ]] || among ":$volume" "\${kept[@]}" || among "$service $path" "\${scratch[@]}" ||
      grep -qsxF "$service $path" disposable.txt; then continue; fi
    files=$(look old "$volume" 'find store -type f | head -n 1')
    [ -z "$files" ] || problem ${said('lostVolume')}
  done <<< "$volumes"
}

# A copy never goes over anything, and never turns a driver's storage into a plain volume.
check_copies() {
  local name id source
  for name in "\${!owners[@]}"; do
    id=$(container "\${owners[$name]}")
    [ -n "$id" ] || continue
    source=$(volume_at "$id" "\${targets[$name]}")
    if [ "$source" = "$name" ] && ! $is_remote; then continue; fi
    unnamed+=("$name")
    [ -z "$source" ] || kept+=(":$source")
    ! has volume "$name" || problem ${said('volumeInUse')}
  done
  for name in "\${copied[@]}"; do
    # A folder that can't be read counts as full, because ls prints an error.
    if [[ $name == /* ]]; then [ ! -e "$name" ] || [ -z "$(ls -A "$name" 2>&1)" ] || problem ${said('pathInUse')}
    elif has volume "$name"; then problem ${said('volumeInUse')}
    elif ! exists old "$name"; then say ${said('missingVolume')}
    elif [ "$(old volume inspect --format '{{.Driver}}{{range .Options}} {{.}}{{end}}' "$name")" != local ]; then
      problem ${said('notPlainVolume')}
    fi
  done
  $is_remote || for name in "\${backed_up[@]}"; do
    [ -n "\${owners[$name]-}" ] || exists docker "$name" || say ${said('missingVolume')}
  done
}

check() {
  local ids id name
  if is_moved; then say ${said('moved')}; return; fi
  problems=0 layers=() unnamed=() kept=()
  docker node ls >/dev/null
  docker stack config -c stack.yml >/dev/null
  ids=$(containers -a)
  [ -n "$ids" ] || $is_new || fail ${said('noContainers')}
  docker "\${helper[@]}" alpine true
  for name in "\${required[@]}"; do has "\${name%% *}" "\${name#* }" || problem ${said('notCreated')}; done
  check_copies
  for id in $ids; do check_container "$id"; done
  check_networks
  [ "$problems" = 0 ] || fail ${said('notReady')}
  check_space old "\${layers[@]}" "\${kept[@]}"
  recorded=$(versions)
  say ${said('ready')}
}`;
