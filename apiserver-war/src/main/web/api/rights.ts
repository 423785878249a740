/** What the person may do, so that nothing is offered that would be refused. The API decides all the same. */
import { t } from "../text/messages";
import { send } from "./http";

interface Rule {
  verbs: string[];
  apiGroups?: string[];
  resources?: string[];
  resourceNames?: string[];
  nonResourceURLs?: string[];
}

/** @property resource with its subresource, as RBAC writes it: "pods/log" */
export interface Need {
  verb: string;
  group?: string;
  resource: string;
  name?: string;
}

const FRESH_MILLIS = 30_000;

/** No namespace can have this name, so only the rules of the whole cluster hold in it. */
const NO_NAMESPACE = "-";

const asked = new Map<string, { at: number; rights: Promise<Rights> }>();

function among(allowed: string[] | undefined, wanted: string): boolean {
  return allowed?.some((one) => one === "*" || one === wanted) ?? false;
}

export class Rights {
  static readonly NONE = new Rights([], "");

  constructor(
    private readonly rules: Rule[],
    private readonly namespace: string,
  ) {}

  may({ verb, group = "", resource, name = "" }: Need): boolean {
    return this.rules.some(
      (rule) =>
        among(rule.verbs, verb) &&
        among(rule.apiGroups, group) &&
        (among(rule.resources, resource) || among(rule.resources, resource.replace(/^[^/]+\//, "*/"))) &&
        (!rule.resourceNames?.length || rule.resourceNames.includes(name)),
    );
  }

  mayRead(path: string): boolean {
    const covers = (one: string): boolean => (one.endsWith("*") ? path.startsWith(one.slice(0, -1)) : one === path);
    return this.rules.some((rule) => among(rule.verbs, "get") && rule.nonResourceURLs?.some(covers));
  }

  /** The sentence that names the permission, if it is missing. */
  lack(need: Need): string | undefined {
    if (this.may(need)) return undefined;
    const permission = `${need.verb} ${need.resource.replace(/^[^/]+/, (kind) => (need.group ? `${kind}.${need.group}` : kind))}`;
    return this.namespace
      ? t("You lack the permission “{permission}” in the namespace {namespace}.", {
          permission,
          namespace: this.namespace,
        })
      : t("You lack the permission “{permission}” in the cluster.", { permission });
  }
}

/** @param namespace empty for the cluster as a whole */
export function rightsIn(namespace: string): Promise<Rights> {
  const kept = asked.get(namespace);
  if (kept && Date.now() - kept.at < FRESH_MILLIS) return kept.rights;
  const rights = send<{ status: { resourceRules?: Rule[]; nonResourceRules?: Rule[] } }>(
    "POST",
    "/apis/authorization.k8s.io/v1/selfsubjectrulesreviews",
    { spec: { namespace: namespace || NO_NAMESPACE } },
  ).then(({ status }) => new Rights([...(status.resourceRules ?? []), ...(status.nonResourceRules ?? [])], namespace));
  asked.set(namespace, { at: Date.now(), rights });
  rights.catch(() => asked.delete(namespace));
  return rights;
}
