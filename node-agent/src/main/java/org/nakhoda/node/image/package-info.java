/** Images: present or pulled in the background, with credentials and back-off; who may use them, and when they go. */
package org.nakhoda.node.image;
