/**
 * How a part of the server keeps up with the store: a {@code ResourceWatcher} tells it what changed, a {@code ChangeSignal} only that
 * something did, and a {@code BackgroundLoop} does its work in the background. Imports no other package of the API server.
 */
package org.nakhoda.apiserver.background;
