// Sends requests with npm's @kubernetes/client-node: a step a line comes in, an answer a line goes out, as
// ClientProcess.java describes.
import { readFileSync } from 'node:fs';
import { Agent } from 'node:https';
import { createInterface } from 'node:readline';
import { ApiException, CoreV1Api, createConfiguration, ServerConfiguration, setHeaderOptions } from '@kubernetes/client-node';

/** @typedef {{verb: string, name: string, headers: Record<string, string>, value: string}} Step */
/** @typedef {{status: number, value: string}} Outcome */

const protocol = 'HTTP/1.1'; // the library speaks no other
const [server, authority, namespace] = process.argv.slice(2);

// Left alone, the library asks the server to close the connection after each request.
const agent = new Agent({ ca: readFileSync(authority), keepAlive: true });
const api = new CoreV1Api(
    createConfiguration({
        baseServer: new ServerConfiguration(server, {}),
        authMethods: {
            default: { getName: () => 'agent', applySecurityAuthentication: (request) => request.setAgent(agent) },
        },
    }),
);

/**
 * @param {{httpStatusCode: number, data: import('@kubernetes/client-node').V1ConfigMap}} answer
 * @returns {Outcome}
 */
function found(answer) {
    return { status: answer.httpStatusCode, value: answer.data.data?.value ?? '' };
}

/**
 * @param {Step} step
 * @returns {Promise<Outcome>}
 */
async function call({ verb, name, headers, value }) {
    const options = Object.entries(headers).reduce((before, [key, text]) => setHeaderOptions(key, text, before), {});
    const body = { metadata: { name }, data: { value } };
    switch (verb) {
        case 'POST':
            return found(await api.createNamespacedConfigMapWithHttpInfo({ namespace, body }, options));
        case 'PUT':
            return found(await api.replaceNamespacedConfigMapWithHttpInfo({ name, namespace, body }, options));
        case 'DELETE': {
            const answer = await api.deleteNamespacedConfigMapWithHttpInfo({ name, namespace }, options);
            return { status: answer.httpStatusCode, value: '' };
        }
        default:
            return found(await api.readNamespacedConfigMapWithHttpInfo({ name, namespace }, options));
    }
}

/**
 * @param {unknown} fault
 * @returns {Outcome}
 */
function failed(fault) {
    return fault instanceof ApiException ? { status: fault.code, value: '' } : { status: 0, value: String(fault) };
}

createInterface({ input: process.stdin }).on('line', async (line) => {
    /** @type {Step} */
    const step = JSON.parse(line);
    const outcome = await call(step).catch(failed);
    console.log(JSON.stringify({ name: step.name, protocol, ...outcome }));
});
