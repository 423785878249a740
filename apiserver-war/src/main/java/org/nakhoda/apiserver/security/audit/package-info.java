/**
 * Kubernetes' audit log ({@code audit.k8s.io/v1}): a policy says how much is kept of a request, the request's trail makes its
 * events, and backends bring them to a file and a webhook. It knows requests and answers, and nothing of the store.
 */
package org.nakhoda.apiserver.security.audit;
