/** A Deployment, and a Service where it has a port, of an image and little else. */
import { html } from "lit";
import { send, url } from "../api/http";
import { ask, type Fields, field } from "../components/dialog";
import { go, objectAt } from "../components/places";
import { t } from "../text/messages";

/** "web" of "example.org/team/web:1.2". */
function nameOf(image: string): string {
  const last = image.split("/").at(-1) ?? "";
  return last.replace(/[:@].*/, "").replace(/[^a-z0-9]+/g, "-");
}

function objectsOf(fields: Fields, name: string): [string, object][] {
  const namespace = encodeURIComponent(fields("namespace"));
  const labels = { app: name };
  const port = Number(fields("port"));
  const container = {
    name,
    image: fields("image"),
    command: fields("command") ? ["sh", "-c", fields("command")] : undefined,
    ports: port ? [{ containerPort: port }] : undefined,
  };
  const template = { metadata: { labels }, spec: { containers: [container] } };
  const metadata = { name, labels };
  const deployment = {
    metadata,
    spec: { replicas: Number(fields("replicas")), selector: { matchLabels: labels }, template },
  };
  const objects: [string, object][] = [[`/apis/apps/v1/namespaces/${namespace}/deployments`, deployment]];
  if (port)
    objects.push([
      `/api/v1/namespaces/${namespace}/services`,
      { metadata, spec: { selector: labels, ports: [{ port }] } },
    ]);
  return objects;
}

export function runImage(namespace: string): void {
  ask({
    title: t("Run an image"),
    confirm: t("Run"),
    body: () => html`
      ${field("image", t("Image"))}
      <div class="pair">
        ${field("name", t("Name"), { required: false, hint: t("Defaults to the image’s name.") })}
        ${field("namespace", t("Namespace"), { value: namespace })}
        ${field("replicas", t("Number of pods"), { value: 1, range: [0, 10_000] })}
        ${field("port", t("Port"), { required: false, range: [1, 65_535], hint: t("If set, a Service is created too.") })}
      </div>
      ${field("command", t("Command"), { required: false, hint: t("Run with sh. Defaults to the image’s command.") })}`,
    run: async (fields) => {
      const name = fields("name") || nameOf(fields("image"));
      const objects = objectsOf(fields, name);
      // so that a refusal leaves no half behind
      for (const [path, object] of objects) await send("POST", url(path, { dryRun: "All" }), object);
      for (const [path, object] of objects) await send("POST", path, object);
      go(objectAt({ group: "apps", resource: "deployments" }, fields("namespace"), name));
      return t("{name} was created.", { name });
    },
  });
}
