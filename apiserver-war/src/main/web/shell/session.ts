import { get, send } from "../api/http";

const PATH = "/console/api/session";

export interface Session {
  user: { name: string; groups: string[] } | null;
  certificate: string | null;
  oidc: boolean;
  version?: string;
}

export type Proof = { ticket: string } | { token: string } | { certificate: true };

export function currentSession(): Promise<Session> {
  return get<Session>(PATH);
}

export function logIn(proof: Proof): Promise<Session> {
  return send<Session>("POST", PATH, proof);
}

/** The page is loaded anew, so that nothing of what this person has seen stays in it. */
export async function logOut(): Promise<void> {
  await send("DELETE", PATH);
  location.hash = "";
  location.reload();
}
