/**
 * The Common Expression Language as Kubernetes speaks it: typed by structural schemas, with Kubernetes' own functions, and
 * limited in what an expression may cost. The one package that knows the CEL library; a module that uses it has to bring that.
 */
package org.nakhoda.api.cel;
