/*
 * The kernel parameters of Debian 12 on a host that runs Docker, by directory. An entry is `name=value`, or `name` for the
 * value 0. `;` separates the fields of a value, and `*` stands for each interface.
 */

export type SysctlTable = Readonly<Record<string, string>>;

/** Each network namespace has its own values of these. */
export const perNetwork: SysctlTable = {
  'net.bridge': `bridge-nf-call-arptables=1 bridge-nf-call-ip6tables=1 bridge-nf-call-iptables=1
    bridge-nf-filter-pppoe-tagged bridge-nf-filter-vlan-tagged bridge-nf-pass-vlan-input-dev`,
  'net.core': `somaxconn=4096 xfrm_acq_expires=30 xfrm_aevent_etime=10 xfrm_aevent_rseqth=2 xfrm_larval_drop=1`,
  'net.ipv4.conf.*': `accept_local accept_redirects=1 accept_source_route arp_accept arp_announce
    arp_evict_nocarrier=1 arp_filter arp_ignore arp_notify bc_forwarding bootp_relay disable_policy disable_xfrm
    drop_gratuitous_arp drop_unicast_in_l2_multicast force_igmp_version forwarding=1
    igmpv2_unsolicited_report_interval=10000 igmpv3_unsolicited_report_interval=1000 ignore_routes_with_linkdown
    log_martians mc_forwarding medium_id promote_secondaries proxy_arp proxy_arp_pvlan route_localnet rp_filter
    secure_redirects=1 send_redirects=1 shared_media=1 src_valid_mark tag`,
  'net.ipv4': `fib_multipath_hash_fields=7 fib_multipath_hash_policy fib_notify_on_flag_change fwmark_reflect
    icmp_echo_enable_probe icmp_echo_ignore_all icmp_echo_ignore_broadcasts=1 icmp_errors_use_inbound_ifaddr
    icmp_ignore_bogus_error_responses=1 icmp_ratelimit=1000 icmp_ratemask=6168 igmp_link_local_mcast_reports=1
    igmp_max_memberships=20 igmp_max_msf=10 igmp_qrv=2 ip_autobind_reuse ip_default_ttl=64 ip_dynaddr
    ip_early_demux=1 ip_forward=1 ip_forward_update_priority=1 ip_forward_use_pmtu ip_local_port_range=32768;60999
    ip_local_reserved_ports= ip_no_pmtu_disc ip_nonlocal_bind ip_unprivileged_port_start=1024
    ipfrag_high_thresh=4194304 ipfrag_low_thresh=3145728 ipfrag_max_dist=64 ipfrag_time=30 nexthop_compat_mode=1
    ping_group_range=1;0 raw_l3mdev_accept=1 tcp_abort_on_overflow tcp_adv_win_scale=1
    tcp_allowed_congestion_control=reno;cubic tcp_app_win=31 tcp_autocorking=1
    tcp_available_congestion_control=reno;cubic tcp_base_mss=1024 tcp_challenge_ack_limit=2147483647
    tcp_comp_sack_delay_ns=1000000 tcp_comp_sack_nr=44 tcp_comp_sack_slack_ns=100000 tcp_congestion_control=cubic
    tcp_dsack=1 tcp_early_demux=1 tcp_early_retrans=3 tcp_ecn=2 tcp_ecn_fallback=1 tcp_fack tcp_fastopen=1
    tcp_fastopen_blackhole_timeout_sec tcp_fastopen_key=00000000-00000000-00000000-00000000 tcp_fin_timeout=60
    tcp_frto=2 tcp_fwmark_accept tcp_invalid_ratelimit=500 tcp_keepalive_intvl=75 tcp_keepalive_probes=9
    tcp_keepalive_time=7200 tcp_l3mdev_accept tcp_limit_output_bytes=1048576 tcp_max_reordering=300
    tcp_max_syn_backlog=256 tcp_max_tw_buckets=16384 tcp_migrate_req tcp_min_rtt_wlen=300 tcp_min_snd_mss=48
    tcp_min_tso_segs=2 tcp_moderate_rcvbuf=1 tcp_mtu_probe_floor=48 tcp_mtu_probing tcp_no_metrics_save
    tcp_no_ssthresh_metrics_save=1 tcp_notsent_lowat=4294967295 tcp_orphan_retries tcp_pacing_ca_ratio=120
    tcp_pacing_ss_ratio=200 tcp_probe_interval=600 tcp_probe_threshold=8 tcp_recovery=1 tcp_reflect_tos
    tcp_reordering=3 tcp_retrans_collapse=1 tcp_retries1=3 tcp_retries2=15 tcp_rfc1337 tcp_rmem=4096;131072;6291456
    tcp_sack=1 tcp_slow_start_after_idle=1 tcp_stdurg tcp_syn_retries=6 tcp_synack_retries=5 tcp_syncookies=1
    tcp_thin_linear_timeouts tcp_timestamps=1 tcp_tso_rtt_log=9 tcp_tso_win_divisor=3 tcp_tw_reuse=2
    tcp_window_scaling=1 tcp_wmem=4096;16384;4194304 tcp_workaround_signed_windows udp_early_demux=1
    udp_l3mdev_accept udp_rmem_min=4096 udp_wmem_min=4096 xfrm4_gc_thresh=32768`,
  'net.ipv4.route': `min_adv_mss=256 min_pmtu=552 mtu_expires=600`,
  'net.ipv6': `anycast_src_echo_reply auto_flowlabels=1 bindv6only fib_multipath_hash_fields=7
    fib_multipath_hash_policy fib_notify_on_flag_change flowlabel_consistency=1 flowlabel_reflect
    flowlabel_state_ranges fwmark_reflect idgen_delay=1 idgen_retries=3 ip6frag_high_thresh=4194304
    ip6frag_low_thresh=3145728 ip6frag_time=60 ip_nonlocal_bind max_dst_opts_length=2147483647 max_dst_opts_number=8
    max_hbh_length=2147483647 max_hbh_opts_number=8 seg6_flowlabel xfrm6_gc_thresh=32768`,
  'net.ipv6.conf.*': `accept_dad accept_ra=1 accept_ra_defrtr=1 accept_ra_from_local accept_ra_min_hop_limit=1
    accept_ra_mtu=1 accept_ra_pinfo=1 accept_ra_rt_info_max_plen accept_ra_rt_info_min_plen accept_ra_rtr_pref=1
    accept_redirects=1 accept_source_route accept_untracked_na addr_gen_mode autoconf=1 dad_transmits=1 disable_ipv6
    disable_policy drop_unicast_in_l2_multicast drop_unsolicited_na enhanced_dad=1 force_mld_version force_tllao
    forwarding hop_limit=64 ignore_routes_with_linkdown keep_addr_on_down max_addresses=16 max_desync_factor=600
    mldv1_unsolicited_report_interval=10000 mldv2_unsolicited_report_interval=1000 mtu=1280 ndisc_evict_nocarrier=1
    ndisc_notify ndisc_tclass optimistic_dad proxy_ndp ra_defrtr_metric=1024 regen_max_retry=3
    router_probe_interval=60 router_solicitation_delay=1 router_solicitation_interval=4
    router_solicitation_max_interval=3600 router_solicitations=-1 rpl_seg_enabled seg6_enabled suppress_frag_ndisc=1
    temp_prefered_lft=86400 temp_valid_lft=172800 use_oif_addrs_only use_optimistic use_tempaddr`,
  'net.ipv6.icmp': `echo_ignore_all echo_ignore_anycast echo_ignore_multicast ratelimit=1000 ratemask=0-1,3-127`,
  'net.ipv6.route': `gc_elasticity=9 gc_interval=30 gc_min_interval gc_min_interval_ms=500 gc_thresh=1024
    gc_timeout=60 max_size=2147483647 min_adv_mss=1220 mtu_expires=600 skip_notify_on_dev_down`,
  'net.netfilter': `nf_conntrack_acct nf_conntrack_buckets=65536 nf_conntrack_checksum=1 nf_conntrack_count
    nf_conntrack_events=2 nf_conntrack_expect_max=1024 nf_conntrack_frag6_high_thresh=4194304
    nf_conntrack_frag6_low_thresh=3145728 nf_conntrack_frag6_timeout=60 nf_conntrack_generic_timeout=600
    nf_conntrack_gre_timeout=30 nf_conntrack_gre_timeout_stream=180 nf_conntrack_icmp_timeout=30
    nf_conntrack_icmpv6_timeout=30 nf_conntrack_log_invalid nf_conntrack_max=65536 nf_conntrack_tcp_be_liberal
    nf_conntrack_tcp_ignore_invalid_rst nf_conntrack_tcp_loose=1 nf_conntrack_tcp_max_retrans=3
    nf_conntrack_tcp_timeout_close=10 nf_conntrack_tcp_timeout_close_wait=60
    nf_conntrack_tcp_timeout_established=432000 nf_conntrack_tcp_timeout_fin_wait=120
    nf_conntrack_tcp_timeout_last_ack=30 nf_conntrack_tcp_timeout_max_retrans=300
    nf_conntrack_tcp_timeout_syn_recv=60 nf_conntrack_tcp_timeout_syn_sent=120
    nf_conntrack_tcp_timeout_time_wait=120 nf_conntrack_tcp_timeout_unacknowledged=300 nf_conntrack_timestamp
    nf_conntrack_udp_timeout=30 nf_conntrack_udp_timeout_stream=120`,
  'net.unix': `max_dgram_qlen=512`,
  'net.ipv4.vs': `am_droprate=10 amemthresh=1024 backup_only cache_bypass conn_reuse_mode=1 conntrack drop_entry
    drop_packet expire_nodest_conn expire_quiescent_template ignore_tunneled nat_icmp_send pmtu_disc=1
    run_estimation=1 schedule_icmp secure_tcp sloppy_sctp sloppy_tcp snat_reroute=1`,
};

/** Each container has its own values of these, in its IPC and UTS namespaces. */
export const perContainer: SysctlTable = {
  'fs.mqueue': `msg_default=10 msg_max=10 msgsize_default=8192 msgsize_max=8192 queues_max=256`,
  kernel: `domainname=(none) msgmax=8192 msgmnb=16384 msgmni=32000 sem=32000;1024000000;500;32000 shm_rmid_forced
    shmall=18446744073692774399 shmmax=18446744073692774399 shmmni=4096`,
};

/** The host and its containers share these. */
export const perMachine: SysctlTable = {
  fs: `aio-max-nr=65536 file-max=9223372036854775807 nr_open=1048576 protected_hardlinks=1 protected_symlinks=1
    suid_dumpable`,
  'fs.inotify': `max_queued_events=16384 max_user_instances=128 max_user_watches=29677`,
  kernel: `core_pattern=core dmesg_restrict=1 kptr_restrict panic panic_on_oops pid_max=4194304
    randomize_va_space=2 sysrq=438 threads-max=30486`,
  vm: `dirty_background_ratio=10 dirty_ratio=20 max_map_count=65530 min_free_kbytes=67584 nr_hugepages
    overcommit_memory overcommit_ratio=50 panic_on_oom swappiness=60 vfs_cache_pressure=100`,
};

/** These exist only in the host's network namespace. */
export const hostNetworkOnly: SysctlTable = {
  'net.core': `default_qdisc=fq_codel netdev_max_backlog=1000 optmem_max=20480 rmem_default=212992 rmem_max=212992
    wmem_default=212992 wmem_max=212992`,
  'net.ipv4': `tcp_max_orphans=16384 tcp_mem=44418;59224;88836 udp_mem=88836;118449;177672`,
  'net.ipv4.neigh.default': `gc_interval=30 gc_stale_time=60 gc_thresh1=128 gc_thresh2=512 gc_thresh3=1024`,
};
