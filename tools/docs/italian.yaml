# The Italian phrases of the generated pictures. Run `make generate` after a change.

your objects and their status: i tuoi oggetti e il loro stato
kubectl, Argo CD or Flux applies YAML: kubectl, Argo CD o Flux applica lo YAML
watches objects, writes the status: osserva gli oggetti, scrive lo stato
an object has changed: un oggetto è cambiato
'this operator: stateless webhooks': 'questo operatore: webhook senza stato'
calls sync or finalize: chiama sync o finalize
projects, networks, volumes, servers: progetti, reti, volumi, server
at most one write per call: al massimo una scrittura per chiamata
live reads,: letture dirette,
annotations,: annotazioni,
Events: eventi
you apply the object: applichi l'oggetto
its references are Active: i suoi riferimenti sono Active
the cloud accepts the request: il cloud accetta la richiesta
only if something is still missing: solo se manca ancora qualcosa
the resource is ready: la risorsa è pronta
you delete the object: elimini l'oggetto
the resource is gone: la risorsa non esiste più
error or timeout: errore o timeout
cause is gone: causa risolta
edit or drift: modifica o drift
done: fatto
also from other phases: anche da altre fasi
Deleting an object first deletes what its arrows lead to.: Prima di un oggetto viene eliminato ciò a cui puntano le sue frecce.
waits while a server uses it: attende se in uso da un server
