/*
 * Every directive of the official nginx image, with what the emulator does about it. A directive that is missing here is
 * refused as nginx refuses it, and the emulator can only read one that is listed as emulated.
 *
 * A row is `CONTEXTS ARGUMENTS: NAME…`.
 *
 * contexts   m: main, e: events, h: http, s: server, l: location, u: upstream, i: `if` in a server, f: `if` in a location,
 *            x: limit_except
 * arguments  the counts that are allowed (`12`: one or two, `1+`: at least one) or `flag`, then `{` for a block, and `*`
 *            if a block may have the directive several times
 * names      `gzip=off` is not reported with this value, which is what the emulator does anyway. `name@25-` exists from
 *            nginx 1.25 on, and `name@-24` up to 1.24. `fastcgi_*` stands for all other names with this prefix
 */

export type Support = 'emulated' | 'no effect' | 'not emulated' | 'stand-in' | 'blocks requests';

const emulated = `
  m 0{: events http
  h 0{*: server
  h 1{*: upstream
  h 2{*: map
  h 2+*: log_format
  u 1+*: server
  s 1+*: listen server_name
  hs 1*: ssl_certificate ssl_certificate_key
  sl 12{*: location
  sl 1+{*: if
  sl 2+: try_files
  slif 0*: break
  slif 12*: return
  slif 2*: set
  slif 23*: rewrite
  sl 01: stub_status
  l 0: internal
  l 1: alias
  lfx 1: proxy_pass
  hsl 1: client_max_body_size default_type satisfy server_tokens
  hsl flag: absolute_redirect port_in_redirect server_name_in_redirect
  hsl 12*: proxy_redirect
  hsl 1*: proxy_hide_header
  hsl 1+: resolver
  hsl 1+*: index
  hsl 2*: proxy_set_header
  hslf 1: root
  hslf 2+*: error_page
  hslf 23*: add_header
  hslx 1: auth_basic auth_basic_user_file
  hslx 1*: allow deny
  hslfx 1+*: access_log
  mhsl 1+*: error_log
  hsl 1234: client_body_temp_path fastcgi_temp_path proxy_temp_path scgi_temp_path uwsgi_temp_path
  m 1: pid
  m 12: user
  m flag: daemon`;

/** Tuning that nothing in a lab can observe, and the parameters of features that are reported where they are turned on. */
const noEffect = `
  m flag: master_process pcre_jit quic_bpf
  m 1: debug_points lock_file ssl_engine ssl_object_cache_inheritable timer_resolution worker_priority
    worker_processes worker_rlimit_core worker_rlimit_nofile worker_shutdown_timeout working_directory
  m 1*: env
  m 1+*: thread_pool worker_cpu_affinity
  e flag: accept_mutex multi_accept
  e 1: accept_mutex_delay epoll_events use worker_aio_requests worker_connections
  e 1*: debug_connection
  h 1: map_hash_bucket_size map_hash_max_size server_names_hash_bucket_size server_names_hash_max_size
    variables_hash_bucket_size variables_hash_max_size
  h 2+*: limit_conn_zone limit_req_zone proxy_cache_path
  h 2{*: charset_map
  hs flag: http2@25- ssl_early_data ssl_prefer_server_ciphers ssl_session_tickets ssl_stapling ssl_stapling_verify
  hs 1: client_header_buffer_size client_header_timeout connection_pool_size request_pool_size ssl_buffer_size
    ssl_client_certificate ssl_crl ssl_dhparam ssl_ecdh_curve ssl_ocsp ssl_ocsp_cache ssl_ocsp_responder
    ssl_session_timeout ssl_stapling_file ssl_stapling_responder ssl_trusted_certificate ssl_verify_depth
  hs 1+*: large_client_header_buffers ssl_certificate_cache ssl_certificate_compression ssl_conf_command
    ssl_session_cache ssl_session_ticket_key
  u 1: keepalive keepalive_requests keepalive_time keepalive_timeout
  u 12: zone
  u 1+*: resolver@27- resolver_timeout@27-
  sl 1: referer_hash_bucket_size referer_hash_max_size
  hsl flag: aio_write autoindex_exact_size autoindex_localtime chunked_transfer_encoding client_body_in_single_buffer
    limit_conn_dry_run limit_req_dry_run log_subrequest mirror_request_body msie_padding msie_refresh
    open_file_cache_errors open_file_cache_events proxy_buffering proxy_ignore_client_abort proxy_request_buffering
    proxy_socket_keepalive real_ip_recursive reset_timedout_connection tcp_nodelay tcp_nopush
  hsl 1: aio autoindex_format client_body_buffer_size client_body_in_file_only client_body_timeout directio
    directio_alignment keepalive_min_timeout keepalive_requests keepalive_time limit_conn_log_level limit_conn_status
    limit_req_log_level limit_req_status lingering_close lingering_time lingering_timeout open_file_cache_min_uses
    open_file_cache_valid postpone_gzipping postpone_output proxy_buffer_size proxy_busy_buffers_size
    proxy_headers_hash_bucket_size proxy_headers_hash_max_size proxy_http_version proxy_max_temp_file_size
    proxy_send_lowat proxy_temp_file_write_size read_ahead real_ip_header resolver_timeout send_lowat send_timeout
    sendfile_max_chunk subrequest_output_buffer_size types_hash_bucket_size types_hash_max_size
  hsl 12: keepalive_disable keepalive_timeout open_file_cache
  hsl 1234: open_log_file_cache
  hsl 2: gunzip_buffers gzip_buffers output_buffers proxy_buffers
  hsl 1+*: addition_types charset_types gzip_comp_level gzip_disable gzip_hash gzip_http_version gzip_min_length
    gzip_no_buffer gzip_proxied gzip_types gzip_vary gzip_window proxy_no_cache sub_filter_last_modified
    sub_filter_once sub_filter_types ancient_browser ancient_browser_value modern_browser modern_browser_value
    create_full_put_path dav_access min_delete_depth
    fastcgi_* grpc_* http2_* http3_* memcached_* mp4_* proxy_cache_* quic_* scgi_* ssi_* userid_* uwsgi_*
  hslf flag: override_charset sendfile
  hslf 1: limit_rate_after source_charset
  hslif flag: rewrite_log uninitialized_variable_warn`;

const notEmulated = `
  m 0{: mail stream
  m 1*: load_module
  h 12{*: geo
  h 2{*: split_clients
  hs flag: http3@25- ignore_invalid_headers=on merge_slashes=on underscores_in_headers=on
  hs 1: max_headers ssl_ciphers ssl_password_file
  hs 1+*: ssl_protocols
  u 0: ip_hash least_conn
  u 012: random
  u 12: hash
  l flag: random_index=off
  l 0: flv mp4
  hsl 0{*: types
  hsl flag: autoindex=off etag=on gunzip=off log_not_found=on
    proxy_force_ranges=off proxy_intercept_errors=off proxy_pass_request_body=on proxy_pass_request_headers=on
    proxy_pass_trailers=off recursive_error_pages=off
  hsl 1: add_after_body add_before_body auth_delay gzip_static=off if_modified_since max_ranges proxy_cache=off
    proxy_connect_timeout proxy_limit_rate proxy_method proxy_next_upstream_timeout proxy_next_upstream_tries
    proxy_read_timeout proxy_send_timeout proxy_set_body proxy_store=off slice userid=off
  hsl 1+*: add_header_inherit@29- add_trailer_inherit@29- auth_request_set dav_methods=off early_hints@29- limit_conn
    limit_req mirror=off proxy_bind proxy_cookie_domain proxy_cookie_flags proxy_cookie_path proxy_ignore_headers
    proxy_next_upstream proxy_pass_header proxy_store_access set_real_ip_from sub_filter proxy_ssl_*
  hslf flag: gzip=off ssi=off
  hslf 1: charset=off limit_rate post_action
  hslf 12: expires=off
  hslf 23*: add_trailer`;

/** Directives that produce a location's response. Without a stand-in, nginx would serve the source of PHP scripts. */
const standIns = `
  l 0: empty_gif
  lf 1: fastcgi_pass grpc_pass memcached_pass scgi_pass uwsgi_pass`;

/** Access control: without it, nginx would serve what it must not. */
const blocksRequests = `
  hs flag: ssl=off@-24 ssl_reject_handshake=off
  hs 1: ssl_verify_client=off
  sl 1+*: valid_referers
  l 1+{: limit_except
  hsl 1: auth_request=off secure_link secure_link_md5 secure_link_secret
  hsl 12: disable_symlinks=off`;

/** A directive that nginx knows. */
export interface KnownDirective {
  readonly support: Support;
  readonly contexts: string;
  /** `12`, `1+` or `flag`. */
  readonly counts: string;
  readonly isBlock: boolean;
  readonly repeats: boolean;
  readonly harmlessValue: string | undefined;
  /** The first and the last minor version that have it. */
  readonly versions: readonly [number, number];
}

function rowsOf(table: string, support: Support): [name: string, known: KnownDirective][] {
  return table
    .split(/\n(?=.*:)/)
    .filter(Boolean)
    .flatMap((row) => {
      const [, contexts = '', counts = '', block, star, names = ''] = /(\w+) ([\w+]+)(\{)?(\*)?:(.*)/s.exec(row) ?? [];
      const shared = { support, contexts, counts, isBlock: block !== undefined, repeats: star !== undefined };
      return [...names.matchAll(/([\w*]+)(?:=(\w+))?(?:@(\d+)?-(\d+)?)?/g)].map(
        ([, name = '', harmlessValue, first, last]): [string, KnownDirective] => [
          name,
          { ...shared, harmlessValue, versions: [Number(first ?? 0), Number(last ?? Infinity)] },
        ],
      );
    });
}

const knownDirectives: readonly (readonly [name: string, known: KnownDirective])[] = [
  ...rowsOf(emulated, 'emulated'),
  ...rowsOf(noEffect, 'no effect'),
  ...rowsOf(notEmulated, 'not emulated'),
  ...rowsOf(standIns, 'stand-in'),
  ...rowsOf(blocksRequests, 'blocks requests'),
];

const families = knownDirectives.filter(([name]) => name.endsWith('*'));

/** What a name can mean in nginx 1.`minor`: some mean different things in different contexts. */
export function meaningsOf(name: string, minor: number): KnownDirective[] {
  const exact = knownDirectives.filter((row) => row[0] === name);
  const rows = exact.length > 0 ? exact : families.filter(([own]) => name.startsWith(own.slice(0, -1)));
  return rows.map(([, known]) => known).filter(({ versions: [first, last] }) => first <= minor && minor <= last);
}

export const emulatedNames: ReadonlySet<string> = new Set(
  knownDirectives.filter(([, { support }]) => support === 'emulated').map(([name]) => name),
);
