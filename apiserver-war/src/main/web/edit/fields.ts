/** Which fields of an object are people's, and which the server's. */
import type { Thing } from "../api/types";

/** Without the server's book-keeping, which changes with every write. */
export function readable(thing: Thing): Thing {
  const copy = structuredClone(thing);
  delete copy.metadata.managedFields;
  delete copy.metadata.resourceVersion;
  return copy;
}

/** Only what somebody has written, or could write. */
export function written(thing: Thing): Thing {
  const copy = readable(thing);
  delete copy.status;
  delete copy.metadata.uid;
  delete copy.metadata.generation;
  delete copy.metadata.creationTimestamp;
  delete copy.metadata.deletionTimestamp;
  delete copy.metadata.deletionGracePeriodSeconds;
  return copy;
}
