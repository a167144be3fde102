import type { Part } from './part.ts';

/** Backups are copies of stopped data, which are right for every database. */
export const backups: Part = (
  said,
) => `# A store is a volume or a path. A container reads it, whoever owns its files. With a log, Docker would keep a second copy.
helper=(run --rm --log-driver none --network none --security-opt label=disable -w /data)
look() {
  local hide=()
  # A mount of the project mustn't bring the earlier backups along.
  if holds_us "$2" && { [ "$1" = docker ] || ! $is_remote; }; then
    hide=(--tmpfs "/data/store/$(realpath --relative-to="$2" .)")
  fi
  "$1" "\${helper[@]}" -v "$2:/data/store:ro" "\${hide[@]}" alpine sh -ec "$3"
}
exists() { [[ $2 == /* ]] || "$1" volume inspect "$2" >/dev/null 2>&1; }
holds_us() { [[ $1 == /* && $(pwd -P)/ == "$(realpath -m "$1")"/* ]]; }
archive() { echo "$1/\${2//\\//%}.tar"; }
pack() { look "$1" "$2" 'tar -cf - store'; }

# Replaces what a store has with the archive on standard input, whose top entry is $2.
fill() {
  docker "\${helper[@]}" -i -v "$1:/data/\${2:-store}" alpine sh -ec '
    if [ -d "$1" ]; then find "$1" -mindepth 1 -maxdepth 1 -exec rm -rf {} +; tar --numeric-owner -xpf -; else tar -xOf - > "$1"; fi
  ' sh "./\${2:-store}"
}

# What a container has written outside its mounts, without the folders above those files.
own_files() {
  local mounts
  mounts=$(of "$1" '{{range .Mounts}}{{println .Destination}}{{end}}')
  old diff "$1" | sed -n 's/^[AC] //p' | mounts=$mounts awk '
    BEGIN { split(ENVIRON["mounts"], list, "\\n"); for (i in list) hidden[list[i]] }
    { all[$0]; sub("/[^/]*$", ""); hidden[$0] }
    END { for (path in all) if (!(path in hidden) && path !~ "^(/var)?/run(/|$)|/__pycache__(/|$)|/docker-init$") print path }' | sort
}

# $1 is the engine that has the stores. The rest are containers, and anonymous volumes as :NAME.
check_space() {
  local store size needed=0 free
  for store in "\${backed_up[@]}"; do
    if exists "$1" "$store"; then size=$(look "$1" "$store" 'du -sk store | cut -f 1'); needed=$((needed + size)); fi
  done
  # An anonymous volume is copied twice: into its new volume, and into the backup.
  for store in "\${@:2}"; do
    if [[ $store == *:* ]]; then size=$(look old "\${store#*:}" 'du -sk store | cut -f 1'); size=$((2 * size))
    else size=$(old container inspect --size --format '{{.SizeRootFs}}' "$store"); size=$((size / 1024)); fi
    needed=$((needed + size))
  done
  needed=$((needed / 1024 + 1)) free=$(df -Pm . | awk 'END { print $4 }')
  [ "$needed" -lt "$free" ] || fail ${said('noSpace')}
}

# Saves the stores and the given containers in backups/$1, which only exists once it's complete.
save() {
  local folder=backups/$1 store id name
  mkdir -p backups
  chmod 700 backups
  rm -rf backups/incomplete
  mkdir backups/incomplete
  for store in "\${backed_up[@]}"; do
    if exists docker "$store"; then pack docker "$store" | cat > "$(archive backups/incomplete "$store")"; fi
  done
  for id in "\${@:2}"; do
    name=$(of "$id" '{{.Name}}')
    old export "$id" | cat > "backups/incomplete$name.container.tar"
  done
  sync -f backups
  mv -T backups/incomplete "$folder"
  say ${said('saved')}
}

save_latest() { local name; name=$(date +%Y%m%d-%H%M%S); save "$name" "$@"; ln -sfn "$name" backups/latest; }

# With another value in its label, this node can't run the tasks that have data here. They return when the script ends.
pause() {
  local each
  has_stack || fail ${said('noStack')}
  node=$(docker info --format '{{.Swarm.NodeID}}')
  [ \${#pinned[@]} = 0 ] || ! none node ls -q --filter "node.label=$stack.data" --filter "id=$node" || fail ${said('otherNode')}
  check_space docker
  trap resume EXIT
  docker node update --label-add "$stack.data=paused" "$node" >/dev/null
  [ \${#outside[@]} = 0 ] || docker compose -p "$project" stop "\${outside[@]}"
  for each in "\${pinned[@]}"; do await none ps -q --filter "label=com.docker.swarm.service.name=$each"; done
}

# A database mustn't start on half of its files.
is_whole() { [ ! -e state/restoring ] || fail ${said('halfRestored')}; }

resume() {
  rm -rf backups/incomplete
  is_whole
  docker node update --label-add "$stack.data=true" "$node" >/dev/null
  [ \${#outside[@]} = 0 ] || docker compose -p "$project" start "\${outside[@]}"
}

back_up() { is_whole; pause; save_latest; }

restore() {
  local folder=\${1:-backups/latest} store file found=()
  for store in "\${backed_up[@]}"; do
    file=$(archive "$folder" "$store")
    if [ ! -e "$file" ] || holds_us "$store"; then say ${said('notRestored')}; else tar -tf "$file" >/dev/null; found+=("$store"); fi
  done
  [ \${#found[@]} != 0 ] || fail ${said('noBackup')}
  pause
  save "replaced-$(date +%Y%m%d-%H%M%S)"
  touch state/restoring
  for store in "\${found[@]}"; do fill "$store" < "$(archive "$folder" "$store")"; done
  rm state/restoring
}`;
