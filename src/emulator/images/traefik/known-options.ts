import { parseSchema } from './schema.ts';

/*
 * Every option of Traefik 2.0 to 3.7, with what the emulator does about it; schema.ts explains the notation. The names
 * are those in the configuration reference of the last patch of each minor release. A name that is missing here is
 * refused as Traefik refuses it, and the emulator can only read an option that is listed as emulated.
 */

const clientTls = 'ca cert key insecureSkipVerify:bool';
const domains = 'domains[main sans:list]';
const observability = '?observability@3.3-{accessLogs:bool=true metrics:bool tracing:bool traceVerbosity@3.5-}';
const timeouts = 'dialTimeout:duration idleConnTimeout:duration responseHeaderTimeout:duration';

const dockerProvider = `
  constraints defaultRule endpoint=unix:///var/run/docker.sock exposedByDefault:bool=true network watch:bool=true
  ?useBindPortIP:bool ?httpClientTimeout:duration@2.4- ?username@3.2- ?password@3.2-
  ?tls{${clientTls} caOptional:bool@-2.11}`;

/** The static configuration: flags, environment variables and `traefik.yml`. */
export const staticOptions = parseSchema(`
  configFile
  accessLog+{
    filePath ?format=common ~bufferingSize:int ?dualOutput:bool@3.7- addInternals:bool@3.0- ?otlp:any@3.3-
    ?fields{defaultMode=keep names{*} headers{defaultMode=drop names{*}} queryParameters@3.6-{defaultMode}}
    ?filters{minDuration:duration retryAttempts:bool statusCodes:list}
  }
  api+{
    dashboard:bool=true insecure:bool ?debug:bool ?basePath=/@3.3- ?dashboardName@3.7- ~disableDashboardAd:bool@2.10-
  }
  certificatesResolvers{*{
    ?tailscale:any@3.0-
    ?acme{
      caCertificates:list@3.2- caServer caServerName@3.2- caSystemCertPool:bool@3.2- certificatesDuration:int@2.6-
      certificateTimeout:duration@3.7- clientResponseHeaderTimeout:duration@3.5- clientTimeout:duration@3.5-
      disableCommonName:bool@3.6- eab@2.4-{hmacEncoded kid} email emailAddresses:list@3.4- keyType preferredChain@2.2-
      profile@3.4- storage httpChallenge+{delay:duration@3.5- entryPoint} tlsChallenge+{delay:duration@3.6-}
      dnsChallenge+{
        delayBeforeCheck:duration disablePropagationCheck:bool provider resolvers:list
        propagation@3.3-+{delayBeforeChecks:duration disableANSChecks:bool disableChecks:bool requireAllRNS:bool}
      }
    }
  }}
  core@3.0-{defaultRuleSyntax=v3}
  entryPoints{*{
    address asDefault:bool@3.0- ~allowACMEByPass:bool@2.11- ~reusePort:bool@3.0-
    forwardedHeaders{insecure:bool trustedIPs:list ?connection:list@2.11- ?notAppendXForwardedFor:bool@3.7-}
    http@2.2-{
      middlewares:list
      redirections{entryPoint{to scheme=https permanent:bool=true priority:int}}
      tls+{certResolver options ~${domains}}
      ?encodeQuerySemicolons:bool@2.10- ?maxHeaderBytes:int@2.11- ?sanitizePath:bool@2.11-
      ?underscoreHeadersStrategy@2.11-
      ?encodedCharacters@2.11-{
        allowEncodedBackSlash:bool=true allowEncodedHash:bool=true allowEncodedNullCharacter:bool=true
        allowEncodedPercent:bool=true allowEncodedQuestionMark:bool=true allowEncodedSemicolon:bool=true
        allowEncodedSlash:bool=true
      }
    }
    ~http2@2.8-{maxConcurrentStreams:int maxDecoderHeaderTableSize:int@3.6- maxEncoderHeaderTableSize:int@3.6-}
    ?http3@2.6-+{advertisedPort:int} ?enableHTTP3:bool@2.5-2.5 ?udp@2.5-{timeout:duration}
    ?proxyProtocol+{insecure:bool trustedIPs:list} ${observability}
    ?transport{
      keepAliveMaxRequests:int@2.11- keepAliveMaxTime:duration@2.11-
      lifeCycle{graceTimeOut:duration requestAcceptGraceTimeout:duration}
      respondingTimeouts{idleTimeout:duration readTimeout:duration writeTimeout:duration}
    }
  }}
  ?experimental@2.3-{
    abortOnPluginFailure:bool@3.3- devPlugin:any@-2.4 fastProxy:any@3.2- http3:bool@2.5-2.11 hub:bool@2.7-2.9
    knative:bool@3.6- kubernetesGateway:bool@2.4- kubernetesIngressNGINX:bool@3.5- otlpLogs:bool@3.3-
    localPlugins@2.5-{*{moduleName settings:any@3.1-}} plugins{*{moduleName version hash@3.6- settings:any@3.1-}}
  }
  global{~checkNewVersion:bool ~sendAnonymousUsage:bool ?notAppendXForwardedFor:bool@3.7-}
  ?hostResolver+{cnameFlattening:bool resolvConfig resolvDepth:int}
  ?hub:any@2.7-2.10 ?pilot:any@2.3-2.11 ?ocsp:any@3.5- ?spiffe:any@3.0- ?tcpServersTransport:any@3.0- ?tracing:any
  log+{
    level=error format filePath ~noColor:bool@3.0- ?otlp:any@3.3-
    ?compress:bool@3.0- ?maxAge:int@3.0- ?maxBackups:int@3.0- ?maxSize:int@3.0-
  }
  ?metrics{
    addInternals:bool@3.0- datadog:any influxDB:any@-2.11 influxDB2:any@2.7- otlp:any@3.0- statsD:any
    prometheus+{
      addEntryPointsLabels:bool addRoutersLabels:bool@2.5- addServicesLabels:bool buckets:list entryPoint
      headerLabels@2.10-{*} manualRouting:bool@2.1-
    }
  }
  ping+{entryPoint=traefik manualRouting:bool@2.1- ?terminatingStatusCode:int@2.3-}
  providers{
    docker+{
      ${dockerProvider} allowEmptyServices:bool@2.8- swarmMode:bool@-2.11 swarmModeRefreshSeconds:duration=15@-2.11
    }
    swarm@3.0-+{${dockerProvider} ~allowEmptyServices:bool refreshSeconds:duration=15}
    file{directory filename watch:bool=true ~debugLogGeneratedTemplate:bool}
    ?providersThrottleDuration:duration ?precedence:list@3.7-
    ?consul:any@2.2- ?consulCatalog:any@2.1- ?ecs:any@2.3- ?etcd:any@2.2- ?http:any@2.3- ?knative:any@3.6-
    ?kubernetesCRD:any ?kubernetesGateway:any@2.4- ?kubernetesIngress:any ?kubernetesIngressNGINX:any@3.5-
    ?marathon:any@-2.11 ?nomad:any@2.8- ?plugin:any@2.5- ?rancher:any@-2.11 ?redis:any@2.2- ?rest:any ?zooKeeper:any@2.2-
  }
  serversTransport{
    insecureSkipVerify:bool ~maxIdleConnsPerHost:int ?rootCAs:list ?spiffe:any@3.0- ?forwardingTimeouts{${timeouts}}
  }
`);

const ipStrategy = 'ipStrategy+{depth:int excludedIPs:list ~ipv6Subnet:int@3.2-}';
const sourceCriterion = `sourceCriterion{${ipStrategy} requestHeaderName requestHost:bool}`;
const users = 'users:list usersFile realm=traefik removeHeader:bool headerField';

const middlewares = `
  addPrefix{prefix}
  basicAuth{${users}}
  buffering{
    maxRequestBodyBytes:int ?maxResponseBodyBytes:int ~memRequestBodyBytes:int ~memResponseBodyBytes:int ?retryExpression
  }
  chain{middlewares:list}
  ?circuitBreaker{
    expression checkPeriod:duration@2.8- fallbackDuration:duration@2.8- recoveryDuration:duration@2.8- responseCode:int@3.0-
  }
  ?compress+{
    defaultEncoding@3.0- encodings:list@3.2- excludedContentTypes:list@2.1- includedContentTypes:list@3.0-
    minResponseBodyBytes:int@2.6-
  }
  ?contentType@2.1-+{autoDetect:bool}
  !digestAuth{${users}}
  !encodedCharacters:any@3.7-
  ?errors{errorRequestHeaders:list@2.11- query service status:list statusRewrites@3.4-{*:int}}
  forwardAuth{
    address authRequestHeaders:list@2.4- authResponseHeaders:list trustForwardHeader:bool
    ?addAuthCookiesToResponse:list@3.0- ?authSigninURL@3.7- ?headerField@3.2- ?maxResponseBodySize:int@2.11-
    ?preserveLocationHeader:bool@3.3- !authResponseHeadersRegex@2.4- !forwardBody:bool@3.3- ?maxBodySize:int@3.3-
    !preserveRequestMethod:bool@3.4- tls{insecureSkipVerify:bool ?ca ?caOptional:bool ?cert ?key}
  }
  ?grpcWeb@3.0-{allowOrigins:list}
  headers{
    customRequestHeaders{*} customResponseHeaders{*} allowedHosts:list hostsProxyHeaders:list isDevelopment:bool
    accessControlAllowCredentials:bool accessControlAllowHeaders:list accessControlAllowMethods:list
    accessControlAllowOriginList:list@2.2- accessControlAllowOriginListRegex:list@2.4- accessControlExposeHeaders:list
    accessControlMaxAge:int addVaryHeader:bool ?accessControlAllowOrigin@-2.4
    browserXssFilter:bool customBrowserXSSValue contentSecurityPolicy contentSecurityPolicyReportOnly@3.1-
    contentTypeNosniff:bool frameDeny:bool customFrameOptionsValue featurePolicy permissionsPolicy@2.5- referrerPolicy
    forceSTSHeader:bool stsIncludeSubdomains:bool stsPreload:bool stsSeconds:int ?publicKey
    ?sslForceHost:bool ?sslHost ?sslProxyHeaders{*} ?sslRedirect:bool ?sslTemporaryRedirect:bool
  }
  inFlightReq{amount:int ${sourceCriterion}}
  ipAllowList@2.11-{sourceRange:list rejectStatusCode:int=403@3.0- ${ipStrategy}}
  ipWhiteList{sourceRange:list ${ipStrategy}}
  ?passTLSClientCert{pem:bool info:any}
  !plugin@2.3-{*:any}
  rateLimit{average:int burst:int=1 period:duration=1@2.2- ${sourceCriterion} ?redis:any@3.4-}
  redirectRegex{regex replacement permanent:bool}
  redirectScheme{scheme port permanent:bool}
  replacePath{path}
  replacePathRegex{regex replacement}
  retry{
    attempts:int ?initialInterval:duration@2.4- ?timeout:duration@3.7- ?maxRequestBodyBytes:int@3.7- ?status:list@3.7-
    ?disableRetryOnNetworkError:bool@3.7- ?retryNonIdempotentMethod:bool@3.7-
  }
  stripPrefix{prefixes:list ~forceSlash:bool}
  stripPrefixRegex{regex:list}`;

/** Labels describe one server, and files a list of them. */
const dynamicOptions = (servers: string): string => `
  http{
    middlewares{*{${middlewares}}}
    routers{*{
      entryPoints:list middlewares:list priority:int rule ruleSyntax@3.0- service ${observability}
      tls+{certResolver options ~${domains}} !parentRefs:list@3.6-
    }}
    serversTransports@2.4-{*{
      insecureSkipVerify:bool ~disableHTTP2:bool@2.5- ~maxIdleConnsPerHost:int ?certificates[certFile keyFile]
      ?cipherSuites:list@3.7- ?maxVersion@3.7- ?minVersion@3.7- ?peerCertURI@2.5- ?rootCAs:list ?serverName ?spiffe:any@3.0-
      ?forwardingTimeouts{${timeouts} pingTimeout:duration@2.6- readIdleTimeout:duration@2.6-}
    }}
    services{*{
      !failover:any@2.7- !highestRandomWeight:any@3.6- !mirroring:any !weighted:any !middlewares:list@3.7-
      loadBalancer{
        ${servers} passHostHeader:bool=true serversTransport@2.4- ?strategy=wrr@3.4-
        ~responseForwarding{flushInterval:duration} ?passiveHealthCheck:any@3.6-
        sticky+{cookie+{name secure:bool httpOnly:bool sameSite@2.1- maxAge:int@3.0- path=/@3.3- domain@3.4-}}
        ?healthCheck{
          followRedirects:bool@2.2- headers{*} hostname interval:duration method@2.9- mode@3.0- path port:int scheme
          status:int@3.0- timeout:duration unhealthyInterval:duration@3.5-
        }
      }
    }}
  }
  ?tcp:any ?udp:any@2.2-
  tls{
    certificates[certFile keyFile ~stores:list]
    stores{*{defaultCertificate{certFile keyFile} ?defaultGeneratedCert@2.9-{resolver domain{main sans:list}}}}
    options{*{
      ?alpnProtocols:list@2.5- ?cipherSuites:list ?curvePreferences:list@2.1- ~disableSessionTickets:bool@3.4-
      ?maxVersion@2.1- ?minVersion ~preferServerCipherSuites:bool@2.1- ?sniStrict:bool
      !clientAuth{caFiles:list clientAuthType}
    }}
  }`;

const serverExtras = '?weight:int=1@3.0- ?preservePath:bool@3.2-';

/** The dynamic configuration in labels, below `traefik.`. */
export const labelOptions = parseSchema(dynamicOptions(`server{port scheme url@3.4- ${serverExtras}}`));

/** The dynamic configuration in the files of the file provider. */
export const fileOptions = parseSchema(dynamicOptions(`servers[url ${serverExtras}]`));

/** The labels that are meant for the provider itself. */
export const providerLabels = parseSchema(`
  enable:bool docker{network lbSwarm:bool} swarm@3.2-{network lbSwarm:bool}
`);
