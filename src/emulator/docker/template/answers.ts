import { fieldsOf, readFields, type Field } from '../../api/structs.ts';
import type { ClientTraits } from '../versions.ts';

/**
 * Go structs that exist only in the client, in the notation of src/emulator/api/structs.ts. `ID=Id` is a field with
 * another name in JSON, `ports:` a map by port, `addr` a netip.Addr and `prefix` a netip.Prefix. Fields that are not listed here are read from the JSON itself.
 */
const answers: Readonly<Record<string, string>> = {
  'swarm.Secret': 'ID Version:swarm.Version CreatedAt:t UpdatedAt:t Spec:swarm.SecretSpec',
  'swarm.Config': 'ID Version:swarm.Version CreatedAt:t UpdatedAt:t Spec:swarm.ConfigSpec',
  'swarm.Task':
    'ID Version:swarm.Version CreatedAt:t UpdatedAt:t Name Labels:map Spec:swarm.TaskSpec ServiceID Slot:i NodeID Status:swarm.TaskStatus DesiredState NetworksAttachments:[]swarm.NetworkAttachment GenericResources:[]swarm.GenericResource JobIteration:*swarm.Version Volumes:[]',
  'swarm.TaskStatus':
    'Timestamp:t State Message Err ContainerStatus:*swarm.ContainerStatus PortStatus:swarm.PortStatus',
  'swarm.ContainerStatus': 'ContainerID PID:i ExitCode:i',
  'swarm.PortStatus': 'Ports:[]swarm.PortConfig',
  'swarm.NetworkAttachment': 'Network:swarm.Network Addresses:[]',
  'swarm.Network':
    'ID Version:swarm.Version CreatedAt:t UpdatedAt:t Spec:swarm.NetworkSpec DriverState:swarm.Driver IPAMOptions:*swarm.IPAMOptions',
  'swarm.NetworkSpec':
    'Name Labels:map DriverConfiguration:*swarm.Driver IPv6Enabled:b Internal:b Attachable:b Ingress:b IPAMOptions:*swarm.IPAMOptions ConfigFrom:*network.ConfigReference Scope',
  'swarm.IPAMOptions': 'Driver:swarm.Driver Configs:[]swarm.IPAMConfig',
  'swarm.IPAMConfig': 'Subnet Range Gateway',
  'events.Message':
    'Status=status ID=id From=from Type Action Actor:events.Actor Scope=scope Time=time:n TimeNano=timeNano:n',
  'events.Actor': 'ID Attributes:map',
  'volume.Volume':
    'ClusterVolume:*volume.ClusterVolume CreatedAt Driver Labels:map Mountpoint Name Options:map Scope Status:map UsageData:*volume.UsageData',
  'volume.UsageData': 'RefCount:n Size:n',
  'network.Inspect':
    'Name ID=Id Created:t Scope Driver EnableIPv4:b EnableIPv6:b IPAM:network.IPAM Internal:b Attachable:b Ingress:b ConfigFrom:network.ConfigReference ConfigOnly:b Containers:map:network.EndpointResource Options:map Labels:map Peers:[]network.PeerInfo Services:map:network.ServiceInfo',
  'network.EndpointResource': 'Name EndpointID MacAddress IPv4Address IPv6Address',
  'network.PeerInfo': 'Name IP',
  'network.ServiceInfo': 'VIP Ports:[] LocalLBIndex:i Tasks:[]network.Task',
  'network.Task': 'Name EndpointID EndpointIP Info:map',
  'image.InspectResponse':
    'ID=Id RepoTags:[] RepoDigests:[] Parent Comment Created DockerVersion Author Config:*v1.DockerOCIImageConfig Architecture Variant Os OsVersion Size:n VirtualSize:n GraphDriver:storage.DriverData RootFS:image.RootFS Metadata:image.Metadata',
  'image.RootFS': 'Type Layers:[]',
  'image.Metadata': 'LastTagTime:t',
  'storage.DriverData': 'Data:map Name',
  'container.InspectResponse':
    'ID=Id Created Path Args:[] State:*container.State Image ResolvConfPath HostnamePath HostsPath LogPath Name RestartCount:i Driver Platform MountLabel ProcessLabel AppArmorProfile ExecIDs:[] HostConfig:*container.HostConfig GraphDriver:storage.DriverData SizeRw:*n SizeRootFs:*n Mounts:[]container.MountPoint Config:*container.Config NetworkSettings:*container.NetworkSettings',
  'container.State':
    'Status Running:b Paused:b Restarting:b OOMKilled:b Dead:b Pid:i ExitCode:i Error StartedAt FinishedAt Health:*container.Health',
  'container.Health': 'Status FailingStreak:i Log:[]*container.HealthcheckResult',
  'container.HealthcheckResult': 'Start:t End:t ExitCode:i Output',
  'container.MountPoint': 'Type Name Source Destination Driver Mode RW:b Propagation',
  'v1.DockerOCIImageConfig':
    'User ExposedPorts:map:empty Env:[] Entrypoint:[] Cmd:[] Volumes:map:empty WorkingDir Labels:map StopSignal ArgsEscaped:b Healthcheck:*container.HealthConfig OnBuild:[] Shell:[]',
  'container.Config':
    'Hostname Domainname User AttachStdin:b AttachStdout:b AttachStderr:b ExposedPorts:ports:empty Tty:b OpenStdin:b StdinOnce:b Env:[] Cmd:[] Healthcheck:*container.HealthConfig ArgsEscaped:b Image Volumes:map:empty WorkingDir Entrypoint:[] NetworkDisabled:b MacAddress OnBuild:[] Labels:map StopSignal StopTimeout:*i Shell:[]',
  'container.HostConfig':
    'Binds:[] ContainerIDFile LogConfig:container.LogConfig NetworkMode PortBindings:ports:[]nat.PortBinding RestartPolicy:container.RestartPolicy AutoRemove:b VolumeDriver VolumesFrom:[] ConsoleSize:[] Annotations:map CapAdd:[] CapDrop:[] CgroupnsMode DNS=Dns:[] DNSOptions=DnsOptions:[] DNSSearch=DnsSearch:[] ExtraHosts:[] GroupAdd:[] IpcMode Cgroup Links:[] OomScoreAdj:i PidMode Privileged:b PublishAllPorts:b ReadonlyRootfs:b SecurityOpt:[] StorageOpt:map Tmpfs:map UTSMode UsernsMode ShmSize:n Sysctls:map Runtime Isolation CPUShares=CpuShares:n Memory:n NanoCPUs=NanoCpus:n CgroupParent BlkioWeight:i CPUPeriod=CpuPeriod:n CPUQuota=CpuQuota:n CpusetCpus CpusetMems MemoryReservation:n MemorySwap:n MemorySwappiness:*n OomKillDisable:*b PidsLimit:*n Ulimits:[]*units.Ulimit Mounts:[]mount.Mount MaskedPaths:[] ReadonlyPaths:[] Init:*b',
  'container.NetworkSettings':
    'Bridge SandboxID SandboxKey Ports:ports:[]nat.PortBinding EndpointID Gateway GlobalIPv6Address GlobalIPv6PrefixLen:i IPAddress IPPrefixLen:i IPv6Gateway MacAddress Networks:map:*network.EndpointSettings',
  'network.EndpointSettings':
    'IPAMConfig:*network.EndpointIPAMConfig Links:[] Aliases:[] MacAddress DriverOpts:map GwPriority:i NetworkID EndpointID Gateway IPAddress IPPrefixLen:i IPv6Gateway GlobalIPv6Address GlobalIPv6PrefixLen:i DNSNames:[]',
  'network.PortBinding': 'HostIP=HostIp:addr HostPort',
  empty: '',
  'system.versionInfo': 'Client:system.clientVersion Server:*types.Version',
  'system.clientVersion':
    'Platform:*system.platformInfo Version APIVersion=ApiVersion DefaultAPIVersion GitCommit GoVersion Os Arch BuildTime Context',
  'system.platformInfo': 'Name',
  'types.Version':
    'Platform:system.platformInfo Components:[]types.ComponentVersion Version APIVersion=ApiVersion MinAPIVersion GitCommit GoVersion Os Arch KernelVersion Experimental:b BuildTime',
  'types.ComponentVersion': 'Name Version Details:map',
  'context.contextWithTLSListing':
    'Name Metadata:command.DockerContext Endpoints:map:docker.EndpointMeta TLSMaterial:map Storage:store.StorageInfo',
  'command.DockerContext': 'Description AdditionalFields:map',
  'docker.EndpointMeta': 'Host SkipTLSVerify:b',
  'store.StorageInfo': 'MetadataPath TLSPath',
};

/** The fields of a struct that a client's templates know. */
export function fieldsOfAnswer(type: string, { structs }: ClientTraits): readonly Field[] {
  const own = answers[type];
  const known = own === undefined ? fieldsOf(type) : readFields(own);
  const fields = new Map(known.map((field) => [field.name, field]));
  for (const field of readFields(`-... ${structs[type] ?? ''}`))
    if (field.name.startsWith('-')) fields.delete(field.name.slice(1));
    else fields.set(field.name, field);
  return [...fields.values()];
}
