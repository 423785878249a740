/** A port of a pod or a service in a tab of its own, through the API. */
import { Fault, send } from "../api/http";
import { ask, field } from "../components/dialog";
import { announce } from "../components/part";
import type { Subject } from "../object/subject";
import { t } from "../text/messages";

async function open({ kind, thing }: Subject, port: number): Promise<string> {
  const { namespace, name } = thing.metadata;
  const { url } = await send<{ url: string }>("POST", "/console/api/ports", {
    namespace,
    resource: kind.resource,
    name,
    port,
  });
  window.open(url, "_blank", "noopener");
  return t("The port opens in another tab.");
}

/** Without a port it is asked for. */
export function openPort(subject: Subject, port?: number): void {
  if (port) {
    open(subject, port).then(announce, (thrown: unknown) => announce(Fault.of(thrown).message));
    return;
  }
  ask({
    title: t("Open in the browser"),
    confirm: t("Open"),
    body: () => field("port", t("Port"), { range: [1, 65_535] }),
    run: (fields) => open(subject, Number(fields("port"))),
  });
}
