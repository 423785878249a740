/** The launcher's access to the API server. */
package org.nakhoda.dist.apiclient;
