package org.nakhoda.db.encryption;

import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.AEADBadTagException;
import org.bouncycastle.crypto.engines.XSalsa20Engine;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithIV;

/** NaCl's secretbox, for one message: a Poly1305 tag, whose key is the beginning of the XSalsa20 stream, then the cipher text. */
final class SecretBox {
    private static final int TAG = 16;
    private static final int TAG_KEY = 32;

    private final XSalsa20Engine stream = new XSalsa20Engine();
    private final Poly1305 mac = new Poly1305();

    SecretBox(byte[] secret, byte[] nonce) {
        stream.init(true, new ParametersWithIV(new KeyParameter(secret), nonce));
        byte[] tagKey = new byte[TAG_KEY];
        stream.processBytes(tagKey, 0, TAG_KEY, tagKey, 0);
        mac.init(new KeyParameter(tagKey));
    }

    byte[] seal(byte[] plain) {
        byte[] box = new byte[TAG + plain.length];
        stream.processBytes(plain, 0, plain.length, box, TAG);
        System.arraycopy(tag(box), 0, box, 0, TAG);
        return box;
    }

    /** @param box no shorter than a tag */
    byte[] open(byte[] box) throws AEADBadTagException {
        if (!MessageDigest.isEqual(tag(box), Arrays.copyOf(box, TAG))) {
            throw new AEADBadTagException();
        }
        byte[] plain = new byte[box.length - TAG];
        stream.processBytes(box, TAG, plain.length, plain, 0);
        return plain;
    }

    private byte[] tag(byte[] box) {
        byte[] tag = new byte[TAG];
        mac.update(box, TAG, box.length - TAG);
        mac.doFinal(tag, 0);
        return tag;
    }
}
