/** Runs while this module is built, never in a cluster: packs the descriptions of the built-in kinds' fields. */
package org.nakhoda.api.schema.build;
