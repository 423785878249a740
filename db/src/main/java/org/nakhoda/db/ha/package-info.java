/**
 * High availability: this process as one of several masters. {@link org.nakhoda.db.ha.MasterGroup} assembles it, and {@link
 * org.nakhoda.db.ha.RoleStateMachine} moves it between following and leading. They use the subpackages {@code leadership} and {@code
 * consistency}, which build on {@code replication}, which builds on {@code consensus}.
 */
package org.nakhoda.db.ha;
