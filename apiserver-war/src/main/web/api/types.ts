/** What the console reads of Kubernetes' objects, and what the master's views answer. */

export type Health = "ok" | "busy" | "failing" | "idle" | "none";
export type Counts = Record<Exclude<Health, "none">, number>;
export type Texts = Record<string, string>;

export interface Ref {
  apiVersion: string;
  kind: string;
  resource: string;
  namespace: string;
  name: string;
  uid: string;
}

export interface Judged extends Ref {
  health: Health;
  reason: string;
}

export interface Related {
  health: Health;
  reason: string;
  message?: string;
  owners: Judged[];
  owned: (Judged & { owner: string })[];
  moreOwned: number;
  related: (Judged & { how: string })[];
  podSelector: string | null;
}

export interface Change {
  revision: string;
  time: string;
  type: "ADDED" | "MODIFIED" | "DELETED";
  object: Ref;
  user?: string;
  manager?: string;
  what: "object" | "status" | "restart" | "event" | "leadership";
  fields?: string[];
  note?: string;
  warning?: boolean;
}

export interface Changes {
  items: Change[];
  continue: string;
  oldest?: string;
}

export interface Metadata {
  name: string;
  generateName?: string;
  namespace?: string;
  uid?: string;
  resourceVersion?: string;
  generation?: number;
  creationTimestamp?: string;
  deletionTimestamp?: string;
  deletionGracePeriodSeconds?: number;
  labels?: Texts;
  annotations?: Texts;
  finalizers?: string[];
  managedFields?: unknown;
  ownerReferences?: { kind: string; name: string; uid: string; controller?: boolean }[];
}

export interface Probe {
  httpGet?: { path?: string; port: number | string };
  tcpSocket?: { port: number | string };
  grpc?: { port: number };
  exec?: { command: string[] };
  periodSeconds?: number;
  failureThreshold?: number;
}

export interface Container {
  name: string;
  image: string;
  ports?: { containerPort: number; protocol?: string }[];
  resources?: { requests?: Texts; limits?: Texts };
  startupProbe?: Probe;
  livenessProbe?: Probe;
  readinessProbe?: Probe;
}

export interface ContainerState {
  running?: { startedAt: string };
  waiting?: { reason?: string; message?: string };
  terminated?: { exitCode: number; reason?: string; message?: string; finishedAt?: string };
}

export interface ContainerStatus {
  name: string;
  ready: boolean;
  restartCount: number;
  containerID?: string;
  state?: ContainerState;
  lastState?: ContainerState;
}

export interface Condition {
  type: string;
  status: string;
  reason?: string;
  message?: string;
  lastTransitionTime?: string;
}

/** The fields of all kinds in one type: each page knows which kind it has. */
export interface Spec {
  replicas?: number;
  template?: { metadata?: Partial<Metadata>; spec?: Spec };
  containers?: Container[];
  initContainers?: Container[];
  ephemeralContainers?: Container[];
  volumes?: { name: string; emptyDir?: unknown }[];
  nodeName?: string;
  schedulerName?: string;
  schedulingGates?: { name: string }[];
  unschedulable?: boolean;
  taints?: { key: string; value?: string; effect: string }[];
  type?: string;
  clusterIP?: string;
  externalName?: string;
  ports?: { port: number; nodePort?: number; protocol?: string; targetPort?: number | string }[];
  schedule?: string;
  suspend?: boolean;
  completions?: number;
  storageClassName?: string;
  resources?: { requests?: Texts };
  rules?: { host?: string }[];
}

export interface Status {
  phase?: string;
  conditions?: Condition[];
  readyReplicas?: number;
  numberReady?: number;
  desiredNumberScheduled?: number;
  succeeded?: number;
  failed?: number;
  lastScheduleTime?: string;
  podIP?: string;
  containerStatuses?: ContainerStatus[];
  initContainerStatuses?: ContainerStatus[];
  ephemeralContainerStatuses?: ContainerStatus[];
  allocatable?: Texts;
  nodeInfo?: Texts;
}

export interface Thing {
  apiVersion: string;
  kind: string;
  metadata: Metadata;
  spec?: Spec;
  status?: Status;
  data?: Texts;
}

export interface KubeEvent extends Thing {
  type?: string;
  reason?: string;
  message?: string;
  count?: number;
  lastTimestamp?: string;
  eventTime?: string;
  series?: { count: number; lastObservedTime: string };
  involvedObject: { fieldPath?: string };
}

export interface List<T = Thing> {
  items: T[];
}
