import type { Reply } from './values.ts';

/** The other commands in `COMMAND LIST` of Redis 7.0.15, followed by Sentinel's and those added up to Redis 8.2. */
const commands = new Set(
  `acl append asking bgrewriteaof bgsave bitcount bitfield bitfield_ro bitop bitpos blmove blmpop brpoplpush bzmpop
  bzpopmax bzpopmin client cluster command config copy debug decrby discard dump eval eval_ro evalsha evalsha_ro
  exec expire expireat expiretime failover fcall fcall_ro flushdb function geoadd geodist geohash geopos georadius
  georadius_ro georadiusbymember georadiusbymember_ro geosearch geosearchstore getbit getdel getex getrange getset
  hello hincrbyfloat hmget hmset hrandfield hscan hsetnx hstrlen incrbyfloat lastsave latency lcs lindex linsert
  lmove lmpop lolwut lpos lpushx lrem lset ltrim memory mget migrate module monitor move mset msetnx multi object
  persist pexpire pexpireat pexpiretime pfadd pfcount pfdebug pfmerge pfselftest psetex psubscribe psync pttl
  publish pubsub punsubscribe quit randomkey readonly readwrite rename renamenx replconf replicaof reset restore
  restore-asking role rpoplpush rpushx sadd save scan scard script sdiff sdiffstore setbit setex setnx setrange
  shutdown sinter sintercard sinterstore sismember slaveof slowlog smembers smismember smove sort sort_ro spop
  spublish srandmember srem sscan ssubscribe strlen subscribe substr sunion sunionstore sunsubscribe swapdb sync
  time touch ttl type unlink unsubscribe unwatch wait watch xack xadd xautoclaim xclaim xdel xgroup xinfo xlen
  xpending xrange xread xreadgroup xrevrange xsetid xtrim zadd zcard zcount zdiff zdiffstore zincrby zinter
  zintercard zinterstore zlexcount zmpop zmscore zpopmax zpopmin zrandmember zrange zrangebylex zrangebyscore
  zrangestore zrank zrem zremrangebylex zremrangebyrank zremrangebyscore zrevrange zrevrangebylex zrevrangebyscore
  zrevrank zscan zscore zunion zunionstore
  sentinel waitaof hexpire hexpireat hexpiretime hpersist hpexpire hpexpireat hpexpiretime hpttl httl hgetdel
  hgetex hsetex xackdel xdelex vadd vcard vdim vemb vgetattr vinfo vismember vlinks vrandmember vrem vsetattr vsim`.split(
    /\s+/,
  ),
);

/** The commands of the modules that come with Redis 8, such as `JSON.SET`. */
const ofModule = /^(json|ft|ts|bf|cf|cms|topk|tdigest)\.\w+$/;

/** Whether a real server has a command that ours lacks. */
export const isUnemulated = (name: string): boolean =>
  commands.has(name.toLowerCase()) || ofModule.test(name.toLowerCase());

export const notEmulated = (what: string): Reply => ({ error: `ERR ${what} is not emulated by Swarmbox.` });
