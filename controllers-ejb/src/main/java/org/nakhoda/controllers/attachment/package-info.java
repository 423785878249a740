/**
 * Attaches CSI volumes to the nodes of their pods and detaches them afterwards. It writes VolumeAttachments, which a driver's
 * attacher carries out, and {@code status.volumesAttached} of nodes.
 */
package org.nakhoda.controllers.attachment;
