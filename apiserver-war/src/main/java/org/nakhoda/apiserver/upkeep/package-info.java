/**
 * How a part of the server keeps up with the store: a {@code Follower} tells it what changed, a {@code ChangeSignal} only that
 * something did, and a {@code Loop} does its work in the background. Imports no other package of the API server.
 */
package org.nakhoda.apiserver.upkeep;
