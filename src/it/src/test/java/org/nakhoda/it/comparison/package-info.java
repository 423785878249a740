/**
 * Holds this API server against Kubernetes' own: sends both the same requests, and names what differs in their answers by kind
 * and field. What Kubernetes answers is recorded, too, so that it is asked for without Kubernetes.
 *
 * <p>A {@link org.nakhoda.it.comparison.Sample} of each kind is changed in one place after another. Every request is a trial
 * (dry run) on an object that stays as it is, so that the order of questions does not matter.
 *
 * <p>{@link org.nakhoda.it.comparison.AccessRound} sends requests as callers without full rights, and compares who is denied.
 */
package org.nakhoda.it.comparison;
