/**
 * What {@code src/it/run-clients} runs: real clients send many unlike requests over few connections, through a relay that
 * counts these. All get the same steps and are judged in one place; those in other languages are in {@code src/it/clients}.
 */
package org.nakhoda.it.clients;
