/** How often the agent has done what, and how long that took. */
package org.nakhoda.node.activity;
