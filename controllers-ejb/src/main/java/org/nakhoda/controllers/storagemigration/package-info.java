/** Carries out StorageVersionMigrations. */
package org.nakhoda.controllers.storagemigration;
