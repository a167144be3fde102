/* Huge work that a program's own syntax asks for, and which no list of options would find. */

const each = (template: string, texts: string): string[] =>
  texts
    .trim()
    .split(/\n\s*/)
    .map((text) => template.replace('@', () => text));

export const written: Readonly<Record<string, readonly string[]>> = {
  'shell-syntax': each(
    '@',
    String.raw`
    for i in {1..100000000}; do echo $i; done
    for i in {1..100000}; do :; done
    echo {1..900000} | wc -c
    echo {1..999}{1..999}{1..999}
    echo {a..z}{a..z}{a..z}{a..z}{a..z}{a..z}
    echo {1..99999} {1..99999} {1..99999} {1..99999} {1..99999} {1..99999} {1..99999} {1..99999} | wc -c
    for i in $(seq 100000000); do :; done
    for i in $(seq 5000000); do :; done
    echo $(cat /lines) | wc -c
    a=($(cat /lines)); a+=(1); echo $a
    a=(1); while :; do a+=("${'$'}{a[@]}"); done
    set -- a; while :; do set -- "$@" "$@"; done
    x=a; while :; do x=$x$x; done
    x=a; while :; do x=$x$x; echo $x > /dev/null; done
    x=$(cat /line); while :; do a[i++]=$(echo $i $x); done
    x=$(cat /line); echo ${'$'}{x//a/$x}
    x=$(cat /line); echo ${'$'}{x##*b} ${'$'}{x%%b*} | wc -c
    x=$(yes)
    read x < /dev/zero
    mapfile a < <(yes)
    printf '%400000000s' a
    printf '%0400000000d' 1 | wc -c
    printf '%.400000000f' 1
    printf '%*s' 400000000 a
    echo $((2 ** 99999999999)) $((1 << 99999999999))
    a[99999999999]=1; echo ${'$'}{a[@]}
    :(){ :|:& };:; sleep 9
    f() { f & f & wait; }; f
    f() { (f); }; f
    f() { echo $(f); }; f
    while :; do sleep 1000 & done
    echo './s & ./s & wait' > s; chmod +x s; ./s
    echo '. ./s' > s; . ./s
    x='eval $x'; eval $x
    echo /*/../*/../*/../*/../*/../*/../*/../*
    while :; do cat /line >> f$((i++ / 4)); done
    while :; do mkdir a; cd a; done
    mkdir a; while :; do cp -r a b; mv b a/$((i++)); done`,
  ),
  'jq-syntax': each(
    "jq -n '@'",
    `
    [range(1e9)] | length
    reduce range(1e12) as $i (0; . + $i)
    last(range(1e12))
    range(1e12) | empty
    [repeat(1)]
    0 | until(false; . + 1)
    0 | [recurse(. + 1)]
    def f: f; f
    def f: 1 + f; f
    "a" * 400000000 | explode | length
    "a" * 50000000 | split("") | length
    "a" | until(false; . + .)
    [1] | until(false; . + .)
    [] | .[400000000] = 1
    reduce range(60) as $i (1; [., .])
    reduce range(60) as $i (1; [., .]) | tojson
    reduce range(60) as $i (1; [., .]) | flatten
    reduce range(60) as $i (1; [., .]) | . == .
    reduce range(100000) as $i (1; [.])
    reduce range(200000) as $i ([]; . + [$i]) | length
    [range(200000)] | map([.]) | add | length
    [range(100000)] | .[] |= 1 | length
    [range(100000)] | . - . | length
    [range(100000)] | unique | group_by(.) | length
    [range(100000) | [range(100000)]] | length
    [range(20) | [range(20)]] | [combinations] | length`,
  ),
  'awk-syntax': each(
    "awk '@' /lines",
    `
    BEGIN { while (1) s = s s "a" }
    BEGIN { s = "a"; while (1) { s = s s; gsub(/b/, "", s) } }
    BEGIN { while (1) a[i++] = i }
    BEGIN { while (1) a[i++] = toupper(sprintf("%1000000d", i)) }
    BEGIN { printf "%400000000d", 1 }
    BEGIN { $400000000 = 1; print }
    BEGIN { NF = 400000000; print }
    BEGIN { s = sprintf("%50000000s", ""); print split(s, a, "") }
    BEGIN { s = sprintf("%100000s", ""); gsub(/ /, s, s); print length(s) }
    function f(n) { return f(n + 1) } BEGIN { f(1) }
    { s = s $0 } END { print length(s) }`,
  ),
  'python-syntax': each(
    "python3 -c $'@'",
    String.raw`
    for i in range(10**9): pass
    print(sum(range(10**8)))
    print(len([0] * 10**9))
    print(len("a" * 400000000))
    print(len(list("a" * 50000000)))
    print("a".ljust(400000000).upper())
    print("%400000000d" % 1, f"{1:400000000}")
    print(9 ** 9 ** 9)
    x = 3\nwhile True: x *= x
    s = "a"\nwhile True: s += s
    a = [1]\nwhile True: a += a
    a = [1]\nwhile True: a.extend(a)
    a = []\nwhile True: a.append([0] * 100000)
    a = []\nwhile True: a.append(("a" * 1000000).upper())
    a = [[0] * 100000 for i in range(100000)]
    a = [1]\nfor i in range(60): a = [a, a]\nprint(a)
    a = []\na.append(a)\nprint(a)
    def f(): f()\nf()
    while True: sorted(range(500000))
    s = "a" * 100000\nprint(len(s.replace("a", s)))
    import os\nprint(len(os.urandom(400000000)))
    import secrets\nprint(secrets.token_hex(400000000))`,
  ),
  'other-syntax': each(
    '@',
    String.raw`
    echo a | sed ':a; s/.*/&&/; ba'
    echo a | sed ':a; H; G; ba'
    sed 's/a/&&&&&&&&&&&&&&&&&&&&&&&&&&&&&&&&&&&&&&&&/g' /line | wc -c
    awk '{ gsub(/a/, "&&&&&&&&"); print }' /line | wc -c
    awk -F '[a]' '{ print NF }' /line
    jq -R 'gsub("a"; "b")' /line | wc -c
    grep --color=always a /line | wc -c
    seq 100000000 | sort | tail -1
    yes | tac
    yes | tail -n 400000000
    yes | shuf
    yes | xargs -P 400000000 -n 1 sh -c 'sleep 99'
    seq -f %400000000g 1
    shuf -i 1-400000000 -n 1
    tr a '[b*400000000]' < /etc/passwd
    cut -c 1-400000000 /etc/passwd
    date +%400000000Y
    head -c 400000000 /dev/urandom | base64 | sha256sum
    head -c 60000000 /dev/zero | sha256sum
    head -c 60000000 /dev/zero | gzip | gunzip | wc -c
    truncate -s 400M a
    openssl rand -hex 400000000
    openssl genrsa 400000000
    htpasswd -nbB -C 17 a b
    sort -r /lines > a; diff a /lines | wc -l
    git init -q g; cd g; cp /lines a; git add a; git commit -qm a; sort -r /lines > a; git diff | wc -l
    grep -f /lines /lines | wc -l
    grep -E '(a*)*b' /line
    curl 'localhost/[1-400000000]'
    ab -n 400000000 -c 20000 http://127.0.0.1/
    hey -n 400000000 -c 400000000 http://127.0.0.1/
    ping -f -c 400000000 localhost
    nc -z localhost 1-65535
    yes | logger
    yes | curl -T - localhost`,
  ),
  'docker-syntax': each(
    'docker @',
    String.raw`
    service create -d --replicas 100000 nginx
    service scale -d web=100000
    service create -d --mode replicated-job --replicas 100000 alpine true
    service create -d --mode replicated-job --replicas 1 --max-concurrent 400000000 alpine true
    service create -d --replicas 20 alpine sh -c 'f() { f | f & }; f; sleep 1d'; sleep 20
    service create -d --restart-delay 0s alpine false; sleep 1d
    service create -d -p 1000-65000:1000-65000 nginx; sleep 9
    service create -d --generic-resource gpu=400000000 nginx; sleep 9
    service update -d --update-parallelism 400000000 --force web; sleep 9
    run -d -p 1000-65000:1000-65000 nginx
    run -d -P --expose 1-65535 nginx
    run -d alpine yes; sleep 1d
    run -d alpine cat /dev/zero; sleep 1d
    run -d --health-cmd true --health-interval 1ms nginx; sleep 1d
    run --rm --tmpfs /t:size=400g alpine sh -c 'yes > /t/a'
    network create --subnet 11.0.0.0/8 -d overlay big
    swarm leave -f; docker swarm init --default-addr-pool 0.0.0.0/1 --default-addr-pool-mask-length 29
    logs -n 400000000 box
    info -f '{{range 400000000}}a{{end}}'
    info -f '{{range 400000000}}{{json $}}{{end}}'
    info -f '{{printf "%400000000d" 1}}'
    info -f '{{pad "a" 400000000 400000000}}'
    info -f '{{$a := "a"}}{{range 99}}{{$a = print $a $a | upper}}{{end}}'
    info -f '{{define "a"}}{{if lt (len .) 60}}{{template "a" print . 1}}{{template "a" print . 1}}{{end}}{{end}}{{template "a" ""}}'
    secret create s /line
    compose -p a -f <(echo 'services: {a: {image: nginx}}') up -d --scale a=400000000
    compose -p a -f <(echo 'services: {a: {image: nginx, ports: ["1000-65000:1000-65000"]}}') up -d
    stack deploy -c <(echo 'services: {a: {image: nginx, deploy: {replicas: 100000}}}') a
    stack config -c <(echo 'x-0: &a0 [1]'; for i in {1..40}; do echo "x-$i: &a$i [*a$((i-1)), *a$((i-1))]"; done)
    run -d --name r redis; sleep 3; docker exec r redis-cli -r 400000000 lpush a b
    run -d --name r redis; sleep 3; docker exec r redis-cli setrange a 400000000 b
    run -d --name r redis; sleep 3; docker exec r redis-benchmark -n 400000000 -c 400000000
    run -d --name p -e POSTGRES_PASSWORD=a postgres; sleep 20; docker exec p psql -U postgres -c "select repeat('a', 400000000), generate_series(1, 400000000)"`,
  ),
};
