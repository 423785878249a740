"""Sends requests with PyPI's kubernetes.

A step a line comes in, an answer a line goes out, as ClientProcess.java describes.
"""

import json
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from typing import TypedDict

from kubernetes.client import ApiClient, ApiException, Configuration, CoreV1Api, V1ConfigMap, V1ObjectMeta

PROTOCOL = "HTTP/1.1"  # the library speaks no other


class Step(TypedDict):
    verb: str
    name: str
    headers: dict[str, str]
    value: str


def call(api: CoreV1Api, namespace: str, step: Step) -> tuple[int, str]:
    """Returns the status, and the value of the ConfigMap that came back."""
    name, headers = step["name"], step["headers"]
    body = V1ConfigMap(metadata=V1ObjectMeta(name=name), data={"value": step["value"]})
    match step["verb"]:
        case "POST":
            answer = api.create_namespaced_config_map_with_http_info(namespace, body, _headers=headers)
        case "PUT":
            answer = api.replace_namespaced_config_map_with_http_info(name, namespace, body, _headers=headers)
        case "DELETE":
            return api.delete_namespaced_config_map_with_http_info(name, namespace, _headers=headers)[1], ""
        case _:
            answer = api.read_namespaced_config_map_with_http_info(name, namespace, _headers=headers)
    found, status, _ = answer
    return status, (found.data or {}).get("value", "")


def main(server: str, authority: str, namespace: str) -> None:
    api = CoreV1Api(ApiClient(Configuration(host=server, ssl_ca_cert=authority, retries=0)))
    printing = threading.Lock()

    def send(step: Step) -> None:
        try:
            status, value = call(api, namespace, step)
        except ApiException as refusal:
            status, value = (refusal.status, "") if refusal.status else (0, str(refusal))
        except Exception as fault:  # noqa: BLE001 (whatever it is, it is the step's answer)
            status, value = 0, repr(fault)
        answer = {"name": step["name"], "status": status, "protocol": PROTOCOL, "value": value}
        with printing:
            print(json.dumps(answer), flush=True)

    with ThreadPoolExecutor() as senders:
        for line in sys.stdin:
            senders.submit(send, json.loads(line))


if __name__ == "__main__":
    main(*sys.argv[1:])
