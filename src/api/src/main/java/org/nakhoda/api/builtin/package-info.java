/** The catalogue of all built-in kinds, which the packages of the API groups declare. */
package org.nakhoda.api.builtin;
