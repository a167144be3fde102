# The functions that every setup.sh uses. They reach the hosts over SSH, and stop the script when something fails.

folder=$(cd "$(dirname "$0")" && pwd)
# Has a folder for the lesson that was begun, with a file for each script that has finished.
progress=/var/lib/swarmbox-kit

fail() {
  printf '%s\n' '' "$@" ${advice:+"$advice"} >&2
  exit 1
}

# remote HOST COMMAND
remote() {
  ssh -o BatchMode=yes -o ConnectTimeout=5 "$1" "$2"
}

# succeeds HOST COMMAND
succeeds() {
  remote "$1" "$2" < /dev/null > /dev/null 2>&1
}

# output_of HOST COMMAND
output_of() {
  remote "$1" "$2" < /dev/null || fail "This command failed on $1:" "  $2"
}

# on HOST COMMAND: shows a command, and runs it.
on() {
  echo "[$1] $2"
  output_of "$1" "$2"
}

# copy FILE HOST PATH: copies a file from the script's folder to a host.
copy() {
  echo "[$2] Writing $3"
  remote "$2" "mkdir -p '$(dirname "$3")' && cat > '$3'" < "$folder/$1" || fail "Couldn't write $3 on $2."
}

# pause SECONDS
pause() {
  [ "$1" -lt 10 ] || echo "Waiting for $1 seconds"
  sleep "$1"
}

# retry HOST COMMAND GOAL: repeats a command until it succeeds. Downloading an image can take minutes.
retry() {
  local deadline=$((SECONDS + 600))
  until succeeds "$1" "$2"; do
    [ "$SECONDS" -lt "$deadline" ] || fail "After ten minutes, this still isn't true: $3" \
      "To see why, run \"docker node ls\" and \"docker service ps --no-trunc SERVICE\" on $1."
    sleep 1
  done
}

# wait_until HOST CONDITION: waits for one of the conditions in conditions.sh.
wait_until() {
  echo "Waiting until: $2"
  retry "$1" "bash $folder/conditions.sh $(printf %q "$2")" "$2"
}

# expect_fresh HOST...: checks that these hosts are running, and that none is in a swarm.
expect_fresh() {
  local host state start="  docker compose up -d --wait $*"
  for host in "$@"; do
    state=$(remote "$host" "docker info -f '{{.Swarm.LocalNodeState}}'" < /dev/null 2> /dev/null) ||
      fail "Docker isn't running on $host. Start this lesson's hosts from your laptop:" "$start"
    [ "$state" = inactive ] ||
      fail "$host is already in a swarm, but this lesson needs fresh hosts." \
        'These commands on your laptop erase everything on the hosts, and start them again:' \
        '  docker compose down -v swarm-manager swarm-worker1 swarm-worker2 swarm-manager2 swarm-manager3 swarm-worker3 builder office' \
        "$start"
  done
}

# begin_lesson HOST...: lets the scripts of the lesson's steps know, whichever host they run on.
begin_lesson() {
  local host
  for host in "$@"; do output_of "$host" "mkdir -p $progress$folder"; done
}

# expect_lesson LESSON COMMAND
expect_lesson() {
  [ -d "$progress/lessons/$1" ] ||
    fail "This script prepares one step, but its lesson hasn't been set up. On your laptop, run this first:" "  $2"
}

# begin_step [--again]: stops unless this is the script's first run, or it has been asked to run again.
begin_step() {
  advice='This script builds on the steps before its own, so check that you have finished those.'
  [ -e "$progress$folder/finished" ] && [ "$1" != --again ] || return 0
  echo 'This step has already been prepared, so you can go on with it.'
  echo 'If you ran the script too early, run it once more with --again at the end.'
  exit
}

finish() {
  mkdir -p "$progress$folder" && touch "$progress$folder/finished"
  echo 'Ready.'
}

# create_swarm HOST ADDRESS
create_swarm() {
  first_manager=$1
  swarm_address=$2
  echo "[$1] Creating the swarm"
  output_of "$1" "docker swarm init --advertise-addr $2" > /dev/null
}

# join_swarm HOST ROLE
join_swarm() {
  local token
  echo "[$1] Joining as a $2"
  token=$(output_of "$first_manager" "docker swarm join-token -q $2") || exit
  output_of "$1" "docker swarm join --token $token $swarm_address:2377" > /dev/null
  retry "$first_manager" "docker node inspect -f '{{.Status.State}}' $1 | grep -qx ready" "$1 is Ready"
}

# power_off HOST, power_on HOST: a host can't do this to another, so they ask you, and wait.
power_off() {
  succeeds "$1" true || return 0
  printf '%s\n' "Cut the power to $1. In another terminal on your laptop, run:" "  docker compose kill $1"
  while succeeds "$1" true; do sleep 1; done
}

power_on() {
  succeeds "$1" true || printf '%s\n' "Power $1 on. In another terminal on your laptop, run:" "  docker compose start $1"
  until succeeds "$1" 'docker version'; do sleep 1; done
}
