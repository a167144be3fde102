/* The unit files of Docker's packages, shortened. */

export const USUAL_COMMAND = '/usr/bin/dockerd -H fd:// --containerd=/run/containerd/containerd.sock';

export const dockerUnit = `[Unit]
Description=Docker Application Container Engine
Documentation=https://docs.docker.com
After=network-online.target docker.socket firewalld.service containerd.service time-set.target
Wants=network-online.target containerd.service
Requires=docker.socket
StartLimitBurst=3
StartLimitIntervalSec=60

[Service]
Type=notify
ExecStart=${USUAL_COMMAND}
ExecReload=/bin/kill -s HUP $MAINPID
RestartSec=2
Restart=always

[Install]
WantedBy=multi-user.target
`;

export const socketUnit = `[Unit]
Description=Docker Socket for the API

[Socket]
ListenStream=/run/docker.sock
SocketMode=0660
SocketGroup=docker

[Install]
WantedBy=sockets.target
`;

export const containerdUnit = `[Unit]
Description=containerd container runtime
Documentation=https://containerd.io

[Service]
Type=notify
ExecStart=/usr/bin/containerd
Restart=always

[Install]
WantedBy=multi-user.target
`;
