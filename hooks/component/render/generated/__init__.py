"""Keeps each generated value with the place where it is used, whatever happens to the template that generates it.

The result of a random function follows from a seed. The operator stores each call's seed together with its places
(`calls`). A render with throw-away seeds shows where the calls' results land now (`places`), and `matching` passes the
stored seeds on to the calls with the same places. `keeping` runs these steps. The template then computes everything
else again, so a password stays while the URL around it changes.

A seed follows the field in which its result lands, because the files and the positions of the calls change.

All of this only proposes values. `check` compares the proposal with the stored and the live values, and alone decides
whether it may be applied.

Edits of a template have these results:

- If the template renames the Secret or the user, or adds words to the key, the value is kept, provided that its call is
  not in a loop or a shared helper, and that the edit adds or drops no other value. If the new name of the Secret or key
  comes from the values, the Component asks, because it may be another service.
- If the users in a loop are reordered, each value stays with its user, whose name must be in the same line, list item
  or JSON object, or in a key such as `username`.
- If a user is removed and returns later, the generated value returns, but not a value that was set by hand. The
  operator remembers 200 removed calls.
- If no template generates the value any more, and its field gets other text, the Component asks, unless the text comes
  from the values, a variable or a `lookup`.
- If the user stops supplying a value, the generated value returns. The Component may ask if it has never generated this
  value, or if the chart looks up its own Secrets, because the existing value may then be a kept password.
- If another Component takes the Secret over, a plain password or a key from `genPrivateKey` is kept. For a transformed
  value or the key of a certificate, the new Component takes the Secret unchanged, and asks.
"""
