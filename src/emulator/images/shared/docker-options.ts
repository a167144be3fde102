/*
 * Beginners often put Docker's options after the image's name, where they reach the container's program. We don't know
 * every setting of a server, but we know that it has none of these.
 */

const names =
  /^(add-host|cap-(add|drop)|config|constraint|cpus|detach|dns|endpoint-mode|entrypoint|env(-file)?|expose|health-[a-z-]+|hostname|init|interactive|label|(limit|reserve)-(cpu|memory)|link|log-(driver|opt)|memory|mode|mount|name|net(work(-alias)?)?|platform|privileged|publish(-all)?|pull|replicas|restart(-(condition|delay|max-attempts|window))?|rm|secret|tmpfs|tty|update-[a-z-]+|volume(s-from)?|with-registry-auth|workdir)$/;

/** Whether a name, without its dashes, is a long option of `docker run` or `docker service create`. */
export const isDockerOption = (name: string): boolean => names.test(name);

/** The first option whose value shows that it was meant for Docker, as in `-p 8080:80`; undefined if there is none. */
export const misplacedOption = (args: readonly string[]): string | undefined =>
  /(?<=^| )((-p|--publish)[ =]\d+:\d+|(-v|--volume)[ =]\S+:\/\S*|(-e|--env)[ =][A-Z_]+(?==)|--restart[ =](always|unless-stopped|on-failure))/.exec(
    args.join(' '),
  )?.[0];
