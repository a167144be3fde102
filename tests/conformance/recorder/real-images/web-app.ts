import type { OwnImage, WebApp } from '../../../../src/lab/index.ts';
import { defaultPath, type Image } from '../image.ts';
import { setOf, type Programs } from './programs.ts';

/*
 * The web application of incidents (`src/emulator/images/hub/web-app.ts`) as a real program, which talks to the real Redis
 * and PostgreSQL. It uses none of Perl's modules, so the socket constants are numbers. It lists records, but doesn't store any.
 */

const server = String.raw`#!/usr/bin/perl
my ($AF_INET, $SOCK_STREAM) = (2, 1);
$SIG{TERM} = sub { exit 0 };
$SIG{PIPE} = 'IGNORE';
sub say_log { syswrite STDERR, "@_\n" }
sub fatal { say_log 'FATAL', @_; exit 1 }

sub dial {
  my ($host, $port) = @_;
  my (undef, undef, undef, undef, @addresses) = gethostbyname $host or die "no such host\n";
  # Docker shuffles its answers. Alpine's C library keeps that order, but this one sorts them.
  my $address = $addresses[rand @addresses];
  socket my $socket, $AF_INET, $SOCK_STREAM, 0;
  connect $socket, pack('S n a4 x8', $AF_INET, $port, $address) or die lcfirst "$!\n";
  return $socket;
}

sub ask {
  my ($socket, $text) = @_;
  syswrite $socket, $text;
  sysread $socket, my $reply, 4096;
  return $reply;
}

sub use_dependency {
  my ($name, $variable, $work) = @_;
  my $address = $ENV{$variable} or return;
  local $SIG{ALRM} = sub { die "connection timed out\n" };
  alarm 2;
  my $result = eval { $work->($address) };
  alarm 0;
  die "$name at $address: $@" if $@;
  return $result;
}

sub write_session {
  my $file;
  open $file, '>', "$_[0]/session-$$" and syswrite $file, "visitor\n" or die "cannot write $_[0]/session: $!\n";
}

sub count_visit {
  my $socket = dial $_[0], 6379;
  my @commands = ($ENV{CACHE_PASSWORD} ? "AUTH $ENV{CACHE_PASSWORD}" : (), 'INCR visits');
  ask($socket, "$_\r\n") =~ /^-([^\r]*)/ and die "$1\n" for @commands;
}

sub query {
  my ($host, $sql) = @_;
  close dial $host, 5432;
  my $user = $ENV{DB_USER} // 'postgres';
  my $database = $ENV{DB_NAME} // $user;
  my $rows = qx{psql -Atw -h $host -U $user -d $database -c "$sql" 2>&1};
  die $rows =~ s/.*?failed: //r if $?;
  return split /\n/, $rows;
}

sub read_items { join(', ', query $_[0], "SELECT name FROM $ENV{APP_TABLE}") || 'nothing to show' }
sub read_records { join("\n", query $_[0], "SELECT reference FROM $ENV{APP_RECORDS}") || 'nothing to show' }

sub call {
  my ($host, $port, $target) = $_[0] =~ m{^http://([\w.-]+)(?::(\d+))?(/\S*)?$} or die "not an http:// address\n";
  my ($status) = ask(dial($host, $port // 80), 'GET ' . ($target // '/') . " HTTP/1.0\r\n\r\n") =~ /^\S+ (\d+)/;
  die "status $status\n" if $status >= 400;
}

sub answer {
  my ($path) = @_;
  return 200, 'ok' if $path eq '/health';
  return 404, 'Not Found' if $path ne '/' and $path ne "/$ENV{APP_RECORDS}";
  my $instance = $ENV{INSTANCE} // $ENV{HOSTNAME};
  my $page = eval {
    die "$ENV{APP_BUG}\n" if $ENV{APP_BUG};
    write_session $ENV{SESSION_DIR} if $ENV{SESSION_DIR};
    use_dependency 'cache', 'CACHE_HOST', \&count_visit;
    return use_dependency 'database', 'DB_HOST', \&read_records if $path ne '/';
    my $items = use_dependency 'database', 'DB_HOST', \&read_items;
    use_dependency 'payments', 'PAYMENTS_URL', \&call;
    "$ENV{APP_TITLE}: " . ($items // 'ok') . " ($instance)";
  };
  return 200, $page if $page;
  say_log 'ERROR GET / failed:', $@ =~ s/\n.*//sr;
  return 500, "Internal Server Error ($instance)";
}

say_log "INFO starting $ENV{APP_TITLE}";
$ENV{$_} or fatal "$_ is not set" for split ' ', $ENV{APP_REQUIRES};
$ENV{PGPASSWORD} = $ENV{DB_PASSWORD};
if (my $path = $ENV{DB_PASSWORD_FILE}) {
  open my $file, '<', $path or fatal "cannot read $path: $!";
  chomp($ENV{PGPASSWORD} = <$file>);
}
my $index;
if ($ENV{APP_MEGABYTES}) {
  say_log 'INFO loading the search index';
  $index .= 'x' x 2 ** 20 for 1 .. $ENV{APP_MEGABYTES};
}
if ($ENV{APP_STARTS_IN}) {
  say_log "INFO warming up, which takes about $ENV{APP_STARTS_IN} s";
  sleep $ENV{APP_STARTS_IN};
}
my $port = $ENV{PORT} // 8080;
socket my $listener, $AF_INET, $SOCK_STREAM, 0;
bind $listener, pack('S n x12', $AF_INET, $port) or fatal "cannot listen on port $port: $!";
listen $listener, 16;
say_log "INFO listening on port $port";
$SIG{CHLD} = 'IGNORE';
while (1) {
  accept my $client, $listener or next;
  next if fork;
  $SIG{CHLD} = 'DEFAULT';
  sysread $client, my $request, 4096;
  my ($status, $body) = answer $request =~ /^\w+ ([^\s?]+)/;
  syswrite $client, "HTTP/1.1 $status -\r\nContent-Length: " . (length($body) + 1) . "\r\nConnection: close\r\n\r\n$body\n";
  exit 0;
}
`;

/** One release of the application for each name, such as `shop/api:2.3`. */
export function webAppImages(
  programs: Programs,
  releases: ReadonlyMap<string, OwnImage & { readonly webApp: WebApp }>,
): Image[] {
  const files = [
    ...programs.installed('perl'),
    ...programs.unpacked('/usr/lib/postgresql/15/bin/psql', '/usr/bin/psql'),
    { path: '/usr/local/bin/server', content: server, mode: 0o755 },
  ];
  return [...releases].map(([name, { webApp, startsIn = 0 }]) => {
    const { title, table = 'items', records = '', requires = [], megabytes = 0, bug = '' } = webApp;
    const settings = { TITLE: title, TABLE: table, REQUIRES: requires.join(' '), MEGABYTES: megabytes, BUG: bug };
    const Env = Object.entries({ ...settings, RECORDS: records, STARTS_IN: startsIn }).map(
      ([key, value]) => `APP_${key}=${value}`,
    );
    const config = { Cmd: ['server'], Env: [defaultPath, ...Env], ExposedPorts: setOf('8080/tcp') };
    return { name, files, config, preloaded: false };
  });
}
