# What deploy.scenario does to the app, whether Compose or the swarm runs it.
set -eo pipefail

# Runs a block of DEPLOY.md, in Bash unless another shell is named.
follow() { (cd shop/swarm && "${2:-bash}" "../../blocks/$1"); }
twice() { follow "$1" && follow "$1" zsh; }
refused() { local said; if said=$(follow "$1" 2>&1); then return 1; fi; echo "$said"; grep -q "$2" <<< "$said"; }

id_of() { docker ps -q --filter "name=^shop[-_]$1[-.]"; }
inside() { docker exec "$(id_of "$1")" "${@:2}"; }
sql() { inside db psql -h 127.0.0.1 -U postgres -Atc "$1"; }
is_up() { sql 'select 1' && [ "$(docker ps -q --filter health=healthy | wc -l)" = 2 ] && [ -n "$(id_of cache)" ]; }
runs_under() { [ "$(docker ps -q --filter "label=com.docker.$1=shop" | wc -l)" = 4 ] && is_up; }
compose_is_up() { runs_under compose.project; }
stack_is_up() { runs_under stack.namespace && [ "$(docker service ls | grep -c ' 1/1 ')" = 4 ]; }
neighbor_sees() { docker exec neighbor wget -qO- http://api:8000/version | grep -x "$1"; }

write() {
  sql "create table if not exists orders (item text); insert into orders values ('$1')"
  inside api sh -c "touch /notes/$1 /uploads/$1 && chown 70:71 /notes/$1"
  inside cache touch "/data/$1.key"
}

# Every place has exactly these items, which are given in alphabetical order.
has() {
  diff <(printf '%s\n' "$*" "$*" "$*" "$*" 70:71) <(
    sql 'select item from orders order by 1' | xargs
    inside api ls /notes | xargs
    inside api ls /uploads | xargs
    inside cache ls /data | sed -n 's/\.key$//p' | xargs
    inside api stat -c %u:%g "/notes/$1"
  )
}
