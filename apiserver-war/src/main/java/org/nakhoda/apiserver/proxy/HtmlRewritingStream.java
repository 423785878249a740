package org.nakhoda.apiserver.proxy;

import org.nakhoda.apiserver.request.ApiResponse.FrameSource;

/** A streamed HTML page whose links are rewritten. */
final class HtmlRewritingStream implements FrameSource {
    private final FrameSource page;
    private final HtmlLinkRewriter links;
    private boolean finished;

    HtmlRewritingStream(FrameSource page, HtmlLinkRewriter links) {
        this.page = page;
        this.links = links;
    }

    @Override
    public byte[] poll() {
        for (byte[] piece = page.poll(); piece != null; piece = page.poll()) {
            byte[] moved = links.next(piece, piece.length);
            if (moved.length > 0) {
                return moved;
            }
        }
        if (page.ended() && !finished) {
            finished = true;
            byte[] rest = links.end();
            return rest.length == 0 ? null : rest;
        }
        return null;
    }

    @Override
    public boolean ended() {
        return finished;
    }

    @Override
    public void onReady(Runnable signal) {
        page.onReady(signal);
    }

    @Override
    public void close() {
        page.close();
    }
}
