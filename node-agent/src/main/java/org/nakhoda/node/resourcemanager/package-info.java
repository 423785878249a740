/** What a pod gets of its node beyond processes and files: devices, processors of its own, ranges of ids. Those who give it meet the pod's loop here. */
package org.nakhoda.node.resourcemanager;
